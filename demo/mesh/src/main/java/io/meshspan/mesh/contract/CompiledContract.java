package io.meshspan.mesh.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.mesh.bytes.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A compiled contract with its ABI.
 *
 * @param name name in the source code
 * @param initCode deployment code without constructor arguments
 * @param constructorInputs types of the constructor's parameters
 * @param errors custom errors, as functions without outputs
 */
public record CompiledContract(
    String name,
    Bytes initCode,
    List<String> constructorInputs,
    List<ContractFunction> functions,
    List<ContractFunction> errors) {
  /** The voting token. */
  public static final String VOTES = "MeshVotes";

  /** The governor, which counts votes and executes proposals. */
  public static final String GOVERNOR = "MeshGovernor";

  /** The parameters that the members vote on. */
  public static final String PARAMETERS = "MeshParameters";

  /** The members' measurements of links. */
  public static final String REPORTS = "LinkReports";

  public CompiledContract {
    constructorInputs = List.copyOf(constructorInputs);
    functions = List.copyOf(functions);
    errors = List.copyOf(errors);
  }

  /** Loads a contract from the resources. */
  public static CompiledContract load(String name) {
    try {
      JsonNode abi = new ObjectMapper().readTree(read(name + ".abi.json"));
      List<String> constructorInputs = List.of();
      List<ContractFunction> functions = new ArrayList<>();
      List<ContractFunction> errors = new ArrayList<>();
      for (JsonNode entry : abi) {
        switch (entry.get("type").asText()) {
          case "constructor" -> constructorInputs = types(entry.get("inputs"));
          case "function" ->
              functions.add(
                  new ContractFunction(
                      entry.get("name").asText(),
                      types(entry.get("inputs")),
                      types(entry.get("outputs"))));
          case "error" ->
              errors.add(
                  new ContractFunction(
                      entry.get("name").asText(), types(entry.get("inputs")), List.of()));
          default -> {} // events are decoded by their consumers
        }
      }
      String hex = read(name + ".hex").replaceAll("\\s", "");
      return new CompiledContract(name, Bytes.fromHex(hex), constructorInputs, functions, errors);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read contract " + name, e);
    }
  }

  private static String read(String file) throws IOException {
    try (InputStream in = CompiledContract.class.getResourceAsStream(file)) {
      if (in == null) {
        throw new IOException("no resource " + file + " beside " + CompiledContract.class);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static List<String> types(JsonNode parameters) {
    List<String> types = new ArrayList<>();
    parameters.forEach(parameter -> types.add(parameter.get("type").asText()));
    return types;
  }

  /** Returns the data of a transaction that deploys the contract. */
  public Bytes deployment(List<?> arguments) {
    return initCode.concat(ContractFunction.encode(constructorInputs, arguments));
  }

  /**
   * Returns the function with this name; of overloads, the one with the fewest parameters.
   *
   * @throws IllegalArgumentException if there is none
   */
  public ContractFunction function(String functionName) {
    return functions.stream()
        .filter(function -> function.name().equals(functionName))
        .min((a, b) -> Integer.compare(a.inputs().size(), b.inputs().size()))
        .orElseThrow(() -> new IllegalArgumentException(name + " has no function " + functionName));
  }
}
