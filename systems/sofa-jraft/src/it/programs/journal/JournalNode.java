package journal;

import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A server of the group "orders" on loopback, which appends five entries a second while it leads.
 * Arguments: PORT PORT,PORT,PORT FOLDER.
 */
public final class JournalNode extends StateMachineAdapter {
  public static void main(String[] arguments) throws Exception {
    PrintStream answers = System.out;
    System.setOut(System.err);
    NodeOptions options = new NodeOptions();
    options.setFsm(new JournalNode());
    options.setInitialConf(
        JRaftUtils.getConfiguration(arguments[1].replaceAll("\\d+", "127.0.0.1:$0")));
    options.setElectionTimeoutMs(2_000);
    options.setLogUri(arguments[2] + "/log");
    options.setRaftMetaUri(arguments[2] + "/meta");
    PeerId self = new PeerId("127.0.0.1", Integer.parseInt(arguments[0]));
    // The factory's server would listen on all interfaces.
    var server = new BoltRpcServer(new RpcServer(self.getIp(), self.getPort(), true));
    RaftRpcServerFactory.addRaftRequestProcessors(server);
    RaftGroupService service = new RaftGroupService("orders", self, options, server);
    Node node = service.start();
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(() -> append(node), 0, 200, TimeUnit.MILLISECONDS);
    answers.println(self);

    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (line.equals("leave")) {
        service.shutdown();
        answers.println("left");
      } else {
        answers.println(node.getLeaderId());
      }
    }
    System.exit(0);
  }

  private static void append(Node node) {
    if (node.isLeader()) {
      node.apply(new Task(ByteBuffer.allocate(8), status -> {}));
    }
  }

  @Override
  public void onApply(Iterator entries) {
    while (entries.hasNext()) {
      entries.next();
    }
  }
}
