package io.meshspan.backend.access;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.meshspan.api.FilePermissions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A self-signed certificate for localhost and its key, both in PEM, made with keytool. */
public record Certificates(Path certificate, Path key) {
  private static final char[] PASSWORD = "only for a test".toCharArray();

  /** By name and kind, since keytool takes a second for each. */
  private static final Map<List<String>, KeyStore> GENERATED = new HashMap<>();

  private static synchronized KeyStore keyStore(Path folder, String name, String kind)
      throws Exception {
    if (GENERATED.containsKey(List.of(name, kind))) {
      return GENERATED.get(List.of(name, kind));
    }
    Path store = folder.resolve(name + ".p12");
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    Process process =
        new ProcessBuilder(
                List.of(
                    keytool,
                    "-J-XX:TieredStopAtLevel=1",
                    "-J-XX:+UseSerialGC",
                    "-genkeypair",
                    "-alias",
                    "own",
                    "-keyalg",
                    kind,
                    "-keysize",
                    kind.equals("RSA") ? "2048" : "256",
                    "-dname",
                    "CN=" + name,
                    "-ext",
                    "san=dns:localhost,ip:127.0.0.1",
                    "-validity",
                    "2",
                    "-storetype",
                    "PKCS12",
                    "-keystore",
                    store.toString(),
                    "-storepass",
                    new String(PASSWORD)))
            .redirectErrorStream(true)
            .start();
    String expected = new String(process.getInputStream().readAllBytes(), US_ASCII);
    if (process.waitFor() != 0) {
      throw new AssertionError("keytool: " + expected);
    }
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, PASSWORD);
    }
    GENERATED.put(List.of(name, kind), keys);
    return keys;
  }

  /** Writes the files for a key of this kind, RSA or EC. The same name gives the same key. */
  public static Certificates make(Path folder, String name, String kind) throws Exception {
    KeyStore keys = keyStore(folder, name, kind);
    Certificates made =
        new Certificates(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
    write(made.certificate(), "CERTIFICATE", keys.getCertificate("own").getEncoded());
    write(made.key(), "PRIVATE KEY", keys.getKey("own", PASSWORD).getEncoded());
    FilePermissions.set(made.key(), "rw-------");
    return made;
  }

  private static void write(Path file, String type, byte[] der) throws IOException {
    String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    Files.writeString(
        file, "-----BEGIN " + type + "-----\n" + base64 + "\n-----END " + type + "-----\n");
  }

  /** Overwrites other files, as a renewal does. */
  void replace(Certificates others) throws IOException {
    Files.move(certificate, others.certificate(), StandardCopyOption.REPLACE_EXISTING);
    Files.move(key, others.key(), StandardCopyOption.REPLACE_EXISTING);
  }

  public CertificateFiles files() {
    return CertificateFiles.read(certificate, key);
  }
}
