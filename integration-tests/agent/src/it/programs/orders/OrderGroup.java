package orders;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Three MicroRaft nodes in one JVM. A line on standard input terminates the node with that ID. */
public final class OrderGroup implements Transport, StateMachine {
  private final Map<RaftEndpoint, RaftNode> nodes = new ConcurrentHashMap<>();

  record Endpoint(String id) implements RaftEndpoint {
    @Override
    public Object getId() {
      return id;
    }
  }

  public static void main(String[] arguments) {
    OrderGroup group = new OrderGroup();
    List<RaftEndpoint> all = List.of(new Endpoint("n1"), new Endpoint("n2"), new Endpoint("n3"));
    for (RaftEndpoint each : all) {
      RaftNode.RaftNodeBuilder node = RaftNode.newBuilder().setGroupId("orders");
      node.setLocalEndpoint(each).setInitialGroupMembers(all);
      group.nodes.put(each, node.setTransport(group).setStateMachine(group).build());
    }
    group.nodes.values().forEach(RaftNode::start);
    for (var input = new java.util.Scanner(System.in); input.hasNextLine(); ) {
      group.nodes.get(new Endpoint(input.nextLine())).terminate().join();
      System.out.println("terminated");
    }
    System.exit(0);
  }

  @Override
  public void send(RaftEndpoint target, RaftMessage message) {
    nodes.get(target).handle(message);
  }

  @Override
  public boolean isReachable(RaftEndpoint endpoint) {
    return true;
  }

  @Override
  public Object runOperation(long index, Object operation) {
    return operation;
  }

  @Override
  public void takeSnapshot(long index, Consumer<Object> chunks) {
    chunks.accept(index);
  }

  @Override
  public void installSnapshot(long index, List<Object> chunks) {}

  @Override
  public Object getNewTermOperation() {
    return "new term";
  }
}
