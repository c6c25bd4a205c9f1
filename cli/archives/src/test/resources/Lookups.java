import com.example.dht.DhtSpans;
import com.example.dht.LookupOutcome;
import io.meshspan.sdk.MeshspanSdk;

public final class Lookups {
  public static void main(String[] arguments) throws InterruptedException {
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("dht").nodeId("node-1").start()) {
      DhtSpans dht = DhtSpans.of(sdk.meshspan());
      for (int i = 0; i < 100; i++) {
        int hops = 1 + i / 4; // as if the routing table were going stale
        dht.lookup("key-" + i).run(span -> {
          Thread.sleep(4L * hops); // your lookup
          span.hops(hops).outcome(hops < 25 ? LookupOutcome.FOUND : LookupOutcome.GAVE_UP);
        });
      }
    }
  }
}
