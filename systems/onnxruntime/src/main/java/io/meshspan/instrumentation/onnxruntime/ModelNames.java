package io.meshspan.instrumentation.onnxruntime;

import io.meshspan.instrumentation.common.ml.DistinctNames;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.regex.Pattern;

/** Names a model after what its session was created from. */
final class ModelNames {
  static final String UNKNOWN = "unknown";

  /** Parts of a path that many models share. */
  private static final Set<String> GENERIC = Set.of("model", "onnx", "", ".", "..");

  /** Model repositories have a folder for each version, such as {@code ranker/1/model.onnx}. */
  private static final Pattern VERSION = Pattern.compile("v?\\d+(\\.\\d+)*");

  private static final int SAMPLED_BYTES = 4_096;
  private static final DistinctNames LOADED = new DistinctNames();

  private ModelNames() {}

  /** Like {@link #of}, but different models get different names. */
  static String ofLoaded(Object source) {
    Object content = source instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : source;
    return LOADED.of(
        of(source),
        content instanceof ByteBuffer buffer ? fingerprint(buffer) : String.valueOf(source));
  }

  /** Models of one architecture have the same size. Reading all their bytes would slow the load. */
  private static String fingerprint(ByteBuffer model) {
    int step = (model.remaining() / SAMPLED_BYTES) | 1;
    int hash = 0;
    for (long i = model.position(); i < model.limit(); i += step) {
      hash = 31 * hash + model.get((int) i);
    }
    return Integer.toHexString(hash);
  }

  /** The source is a path, the model's bytes, or null. */
  static String of(Object source) {
    if (source instanceof byte[] bytes) {
      return ofSize(bytes.length);
    }
    if (source instanceof ByteBuffer buffer) {
      return ofSize(buffer.remaining());
    }
    return source instanceof String path ? ofPath(path) : UNKNOWN;
  }

  private static String ofSize(int bytes) {
    return "onnx-" + bytes + "-bytes";
  }

  /** Drops a query, in case the application passes a signed URL by mistake. */
  private static String ofPath(String path) {
    String[] parts = path.replaceFirst("(\\.onnx|\\.ort)?(\\?\\w.*)?$", "").split("[/\\\\]", -1);
    String version = null;
    for (int i = parts.length - 1; i >= 0; i--) {
      if (version == null && VERSION.matcher(parts[i]).matches()) {
        version = parts[i];
      } else if (!GENERIC.contains(parts[i])) {
        return version == null ? parts[i] : parts[i] + "/" + version;
      }
    }
    return version == null ? "model" : version;
  }
}
