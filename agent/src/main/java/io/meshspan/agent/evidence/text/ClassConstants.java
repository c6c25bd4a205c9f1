package io.meshspan.agent.evidence.text;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The texts in a class file (JVMS, chapter 4).
 *
 * @param strings its string constants, in the order of their first use
 * @param symbols the names of its settings and enum constants, and of the exceptions that it uses
 * @param secrets the values of constant fields whose names suggest users' data
 * @param usesThreads whether it may name threads
 */
record ClassConstants(
    String name,
    String superName,
    List<String> strings,
    List<String> symbols,
    List<String> secrets,
    boolean usesThreads) {
  private static final Pattern SETTING = Pattern.compile("[a-z]++(?:[._][a-z][a-zA-Z-]*+){1,12}");
  private static final int ACC_ENUM = 0x4000;
  private static final Pattern SECRET_FIELD =
      Pattern.compile(
          "(?i)(?:pass(?:word|wd|phrase)?|secret|token|query|^(?:api_?|secret_?)?key|^record)$");

  static ClassConstants read(InputStream file) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(file, 2048));
    in.skipNBytes(8);
    String[] texts = new String[in.readUnsignedShort()];
    int[] targets = new int[texts.length];
    BitSet literals = new BitSet();
    BitSet classes = new BitSet();
    boolean usesThreads = false;
    for (int i = 1; i < texts.length; i++) {
      int tag = in.readUnsignedByte();
      literals.set(i, tag == 8);
      classes.set(i, tag == 7);
      switch (tag) {
        case 1 -> {
          texts[i] = in.readUTF();
          usesThreads |= texts[i].contains("Thread") || texts[i].contains("Executor");
        }
        case 7, 8, 16, 19, 20 -> targets[i] = in.readUnsignedShort();
        case 15 -> in.skipNBytes(3);
        case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
        case 5, 6 -> {
          in.skipNBytes(8);
          i++; // a long or a double takes two entries
        }
        default -> throw new IllegalArgumentException("unknown constant pool tag " + tag);
      }
    }
    in.skipNBytes(2);
    String name = texts[targets[in.readUnsignedShort()]];
    String superName = texts[targets[in.readUnsignedShort()]];
    in.skipNBytes(2L * in.readUnsignedShort());
    List<String> symbols = new ArrayList<>();
    List<String> secrets = new ArrayList<>();
    for (int fields = in.readUnsignedShort(); fields > 0; fields--) {
      boolean isEnum = (in.readUnsignedShort() & ACC_ENUM) != 0;
      String field = texts[in.readUnsignedShort()];
      if (isEnum || SETTING.matcher(field).matches()) {
        symbols.add(field);
      }
      in.skipNBytes(2);
      for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
        boolean isConstant = texts[in.readUnsignedShort()].equals("ConstantValue");
        in.skipNBytes(in.readInt() - (isConstant ? 2L : 0L));
        String value = isConstant ? texts[targets[in.readUnsignedShort()]] : null;
        // PASSWORD = "ssl.password" is the name of a setting.
        if (value != null
            && value.length() > 3
            && SECRET_FIELD.matcher(field).find()
            && !value.endsWith("." + field.toLowerCase(Locale.ROOT))
            && !value.equalsIgnoreCase(field)) {
          secrets.add(value);
        }
      }
    }
    List<String> strings =
        literals.stream()
            .mapToObj(i -> texts[targets[i]])
            .filter(it -> it.length() < 1000 && !secrets.contains(it))
            .toList();
    strings.stream().filter(SETTING.asMatchPredicate()).forEach(symbols::add);
    for (int i = classes.nextSetBit(0); i >= 0; i = classes.nextSetBit(i + 1)) {
      String type = texts[targets[i]];
      if (type.endsWith("Exception") || type.endsWith("Error")) {
        symbols.add(type.substring(type.lastIndexOf('/') + 1));
        symbols.add(type.substring(Math.max(type.lastIndexOf('/'), type.lastIndexOf('$')) + 1));
      }
    }
    return new ClassConstants(name, superName, strings, symbols, secrets, usesThreads);
  }
}
