package io.meshspan.mesh.ebpf;

import java.util.List;

/**
 * A program's instructions and the names of its maps. A 64-bit immediate with source 1 is an index
 * into the maps.
 */
record Bytecode(List<Instruction> instructions, List<String> maps) {
  Bytecode {
    instructions = List.copyOf(instructions);
    maps = List.copyOf(maps);
  }
}
