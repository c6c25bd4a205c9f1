package io.meshspan.mesh.contract;

import io.meshspan.mesh.bytes.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names of known functions and errors, by selector, and of contracts, by deployment code. */
final class ContractNames {
  private static final int SELECTOR_SIZE = 4;

  private final Map<Bytes, String> signatures = new HashMap<>();
  private final Map<Bytes, ContractFunction> errors = new HashMap<>();
  private final List<CompiledContract> contracts;

  ContractNames() {
    contracts =
        Stream.of(
                CompiledContract.VOTES,
                CompiledContract.GOVERNOR,
                CompiledContract.PARAMETERS,
                CompiledContract.REPORTS)
            .map(CompiledContract::load)
            .toList();
    for (CompiledContract contract : contracts) {
      contract.functions().forEach(each -> signatures.put(each.selector(), each.signature()));
      contract.errors().forEach(each -> errors.put(each.selector(), each));
    }
  }

  /** Returns the signature of the called function, or its selector if unknown. */
  String functionOf(Bytes input) {
    if (input.size() < SELECTOR_SIZE) {
      return input.isEmpty() ? "receive()" : "fallback()";
    }
    Bytes selector = input.slice(0, SELECTOR_SIZE);
    return signatures.getOrDefault(selector, selector.toString());
  }

  /**
   * Describes the failure of a frame, such as {@code execution reverted: TooSlow(10000000, 60000)}.
   *
   * @param error error of the EVM
   * @param output return data of the frame
   */
  String reasonOf(String error, Bytes output) {
    return errorIn(output)
        .map(
            named ->
                named.argumentsOf(output).stream()
                    .map(Object::toString)
                    .collect(Collectors.joining(", ", error + ": " + named.name() + "(", ")")))
        .orElseGet(() -> RevertedException.describe(error, output));
  }

  /** The custom error in the output of a reverted call, if it is a known one. */
  Optional<ContractFunction> errorIn(Bytes output) {
    return output.size() < SELECTOR_SIZE
        ? Optional.empty()
        : Optional.ofNullable(errors.get(output.slice(0, SELECTOR_SIZE)));
  }

  String contractOf(Bytes initCode) {
    return contracts.stream()
        .filter(contract -> initCode.startsWith(contract.initCode()))
        .map(CompiledContract::name)
        .findFirst()
        .orElse("unknown");
  }
}
