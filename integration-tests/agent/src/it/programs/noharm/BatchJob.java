package noharm;

import java.util.ArrayList;
import java.util.List;

/** Fills its heap on request, and then idles with or without the data. */
public final class BatchJob extends Server {
  private final List<byte[]> data = new ArrayList<>();

  public static void main(String[] arguments) throws Exception {
    new BatchJob().serve();
  }

  @Override
  Object answer(String command) {
    if (command.equals("release")) {
      data.clear();
      return "done";
    }
    Runtime jvm = Runtime.getRuntime();
    System.gc();
    long missing = (long) (0.93 * jvm.maxMemory()) - (jvm.totalMemory() - jvm.freeMemory());
    for (; missing > 0; missing -= 4096) {
      data.add(new byte[4096 - 16]);
    }
    System.gc();
    return "done";
  }
}
