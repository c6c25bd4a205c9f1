package io.meshspan.mesh.evm;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.web3j.rlp.RlpEncoder;
import org.web3j.rlp.RlpString;

class StateTrieTest {
  private static final StateTrie<BigInteger> EMPTY =
      StateTrie.empty(value -> RlpEncoder.encode(RlpString.create(value)));

  @Test
  void theRootOfAnEmptyTrieFollowsTheYellowPaper() {
    assertThat(HexFormat.of().formatHex(EMPTY.root()))
        .isEqualTo("56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421");
  }

  /** Keys share long prefixes, so branches are split and merged. */
  @Property(tries = 200)
  void theRootDependsOnlyOnTheEntries(
      @ForAll long seed, @ForAll @IntRange(min = 1, max = 60) int size) {
    Random random = new Random(seed);
    Map<String, BigInteger> expected = new TreeMap<>();
    StateTrie<BigInteger> changed = EMPTY;
    for (int i = 0; i < 3 * size; i++) {
      byte[] key = key(random, size);
      if (random.nextInt(3) == 0) {
        changed = changed.with(key, null);
        expected.remove(HexFormat.of().formatHex(key));
      } else {
        BigInteger value = BigInteger.valueOf(1 + random.nextInt(1000));
        changed = changed.with(key, value);
        expected.put(HexFormat.of().formatHex(key), value);
      }
    }
    List<String> keys = new ArrayList<>(expected.keySet());
    Collections.shuffle(keys, random);
    StateTrie<BigInteger> direct = EMPTY;
    for (String key : keys) {
      direct = direct.with(HexFormat.of().parseHex(key), expected.get(key));
    }
    assertThat(changed.root()).isEqualTo(direct.root());
    Map<String, BigInteger> found = new TreeMap<>();
    changed.forEach((key, value) -> found.put(HexFormat.of().formatHex(key), value));
    assertThat(found).isEqualTo(expected);
    for (String key : keys) {
      assertThat(changed.get(HexFormat.of().parseHex(key))).isEqualTo(expected.get(key));
    }
  }

  private static byte[] key(Random random, int size) {
    byte[] key = new byte[32];
    key[random.nextInt(32)] = (byte) random.nextInt(size);
    return key;
  }
}
