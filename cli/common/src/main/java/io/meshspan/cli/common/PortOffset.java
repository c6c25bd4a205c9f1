package io.meshspan.cli.common;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option {@code --port-offset}. */
public final class PortOffset {
  @Option(
      names = "--port-offset",
      paramLabel = "N",
      defaultValue = "0",
      converter = Converter.class,
      description = "Offset of all ports, to run several instances side by side (default: 0).")
  private int value;

  PortOffset() {}

  public int value() {
    return value;
  }

  private static final class Converter implements ITypeConverter<Integer> {
    /** The highest port without an offset: the identity service of the ninth node. */
    private static final int HIGHEST_PORT = 17_409;

    private static final int MAX = 65_535 - HIGHEST_PORT;

    Converter() {}

    @Override
    public Integer convert(String text) {
      if (text.matches("[0-9]{1,5}") && Integer.parseInt(text) <= MAX) {
        return Integer.valueOf(text);
      }
      throw new TypeConversionException("\"" + text + "\" is not a whole number from 0 to " + MAX);
    }
  }
}
