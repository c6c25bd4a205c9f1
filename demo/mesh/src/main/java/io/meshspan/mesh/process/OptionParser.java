package io.meshspan.mesh.process;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses the options of a process into an object with picocli's annotations. */
public final class OptionParser {
  private final CommandLine command;

  public OptionParser(Object options) {
    this.command = new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true);
    command.setInterpolateVariables(false); // values in a file are literal
    command.getCommandSpec().parser().collectErrors(true);
  }

  /** The text for {@code --help}. */
  public String usage() {
    return command.getUsageMessage();
  }

  /**
   * Sets the object's fields.
   *
   * @throws IllegalArgumentException with one line that names the option, and the place in the
   *     {@link ConfigFile} if that sets it
   */
  public void parse(List<String> arguments) {
    List<Exception> errors = command.parseArgs(arguments.toArray(String[]::new)).errors();
    for (Exception error : errors) {
      // First, since an unknown option is often a required one that is misspelled.
      if (error instanceof UnmatchedArgumentException unmatched) {
        String names = String.join(" or ", unmatched.getSuggestions());
        String advice = names.isEmpty() ? "" : "; did you mean " + names + "?";
        throw new IllegalArgumentException(error.getMessage() + advice, error);
      }
    }
    if (!errors.isEmpty()) {
      Exception error = errors.get(0);
      ArgSpec option =
          error instanceof MissingParameterException missing
              ? missing.getMissing().get(0)
              : ((ParameterException) error).getArgSpec();
      throw new IllegalArgumentException(placeOf(option) + error.getMessage(), error);
    }
  }

  /**
   * Checks a parsed value.
   *
   * @throws IllegalArgumentException as {@link #parse} does, if it is not valid
   */
  public void require(boolean isValid, String option, String requirement) {
    if (!isValid) {
      ArgSpec spec = command.getCommandSpec().findOption(option);
      throw new IllegalArgumentException(placeOf(spec) + option + ": " + requirement);
    }
  }

  private String placeOf(ArgSpec option) {
    return command.getDefaultValueProvider() instanceof ConfigFile file ? file.placeOf(option) : "";
  }
}
