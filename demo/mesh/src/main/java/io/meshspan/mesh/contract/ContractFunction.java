package io.meshspan.mesh.contract;

import io.meshspan.mesh.bytes.Bytes;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.FunctionReturnDecoder;
import org.web3j.abi.TypeDecoder;
import org.web3j.abi.TypeReference;
import org.web3j.abi.datatypes.Type;
import org.web3j.crypto.Hash;

/**
 * A function in a contract's ABI.
 *
 * @param inputs Solidity types of the parameters
 * @param outputs Solidity types of the return values
 */
public record ContractFunction(String name, List<String> inputs, List<String> outputs) {
  private static final int SELECTOR_SIZE = 4;
  private static final int WORD = 32;

  public ContractFunction {
    inputs = List.copyOf(inputs);
    outputs = List.copyOf(outputs);
  }

  /** Returns the signature, such as {@code castVote(uint256,uint8)}. */
  public String signature() {
    return name + "(" + String.join(",", inputs) + ")";
  }

  /** Returns the first four bytes of the signature's hash. */
  public Bytes selector() {
    return Bytes.of(Hash.sha3(signature().getBytes(StandardCharsets.US_ASCII)))
        .slice(0, SELECTOR_SIZE);
  }

  /**
   * Encodes a call.
   *
   * @param arguments BigInteger for numbers, Address, Bytes, String, or List for arrays
   */
  public Bytes call(List<?> arguments) {
    return selector().concat(encode(inputs, arguments));
  }

  @SuppressWarnings("rawtypes") // web3j uses raw types
  static Bytes encode(List<String> types, List<?> arguments) {
    if (types.size() != arguments.size()) {
      throw new IllegalArgumentException(
          "expected " + types.size() + " arguments, got " + arguments.size());
    }
    List<Type> values = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      values.add(value(types.get(i), arguments.get(i)));
    }
    return Bytes.fromHex(FunctionEncoder.encodeConstructor(values));
  }

  private static Type<?> value(String type, Object argument) {
    try {
      return TypeDecoder.instantiateType(TypeReference.makeTypeReference(type), plain(argument));
    } catch (ReflectiveOperationException | RuntimeException e) {
      throw new IllegalArgumentException(argument + " is not a " + type, e);
    }
  }

  private static Object plain(Object argument) {
    if (argument instanceof List<?> list) {
      return list.stream().map(ContractFunction::plain).toList();
    }
    if (argument instanceof Bytes bytes) {
      return bytes.toArray();
    }
    return argument instanceof Address address ? address.toString() : argument;
  }

  /** Decodes the arguments of a call, with the types of {@link #call}. */
  public List<Object> argumentsOf(Bytes call) {
    return decode(inputs, call.slice(SELECTOR_SIZE, call.size()));
  }

  /** Decodes the return values of a call, with the types of {@link #call}. */
  public List<Object> returned(Bytes output) {
    return decode(outputs, output);
  }

  /** Decodes the first return value as a number. */
  public BigInteger returnedNumber(Bytes output) {
    return new BigInteger(1, output.slice(0, WORD).toArray());
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // web3j uses raw types
  private static List<Object> decode(List<String> types, Bytes encoded) {
    List<TypeReference<Type>> references = new ArrayList<>();
    try {
      for (String type : types) {
        references.add(TypeReference.makeTypeReference(type));
      }
    } catch (ClassNotFoundException e) {
      throw new IllegalArgumentException("the ABI has an unknown type", e);
    }
    return FunctionReturnDecoder.decode("0x" + encoded.hex(), references).stream()
        .map(ContractFunction::javaValue)
        .toList();
  }

  private static Object javaValue(Type<?> value) {
    Object inner = value.getValue();
    if (inner instanceof List<?> list) {
      return list.stream().map(element -> javaValue((Type<?>) element)).toList();
    }
    if (inner instanceof byte[] bytes) {
      return Bytes.of(bytes);
    }
    return value instanceof org.web3j.abi.datatypes.Address address
        ? Address.parse(address.getValue())
        : inner;
  }
}
