package io.meshspan.mesh.consensus;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.TreeMap;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;

/**
 * A snapshot: it replaces the beginning of the log.
 *
 * @param lastReaderIndex the last entry that had an effect on {@link EntryReader}
 */
record SettingsSnapshot(Map<String, String> settings, long lastReaderIndex) {

  /** Writes the snapshot where Ratis looks for it. */
  void write(SimpleStateMachineStorage storage, TermIndex last) throws IOException {
    File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
    Path unfinished = file.toPath().resolveSibling(file.getName() + ".tmp"); // ignored by Ratis
    try (FileOutputStream disk = new FileOutputStream(unfinished.toFile());
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(disk))) {
      out.writeLong(lastReaderIndex);
      out.writeInt(settings.size());
      for (Map.Entry<String, String> setting : settings.entrySet()) {
        byte[] write = new SettingWrite(setting.getKey(), setting.getValue()).encode();
        out.writeInt(write.length);
        out.write(write);
      }
      out.flush();
      disk.getChannel().force(true);
    }
    Files.move(unfinished, file.toPath(), StandardCopyOption.REPLACE_EXISTING);
    MD5Hash hash = MD5FileUtil.computeAndSaveMd5ForFile(file);
    storage.updateLatestSnapshot(
        new SingleFileSnapshotInfo(new FileInfo(file.toPath(), hash), last));
  }

  static SettingsSnapshot read(Path file) throws IOException {
    Map<String, String> settings = new TreeMap<>();
    try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
      long keptByOthers = in.readLong();
      for (int left = in.readInt(); left > 0; left--) {
        SettingWrite.decode(in.readNBytes(in.readInt()))
            .ifPresent(write -> settings.put(write.key(), write.value()));
      }
      return new SettingsSnapshot(settings, keptByOthers);
    }
  }
}
