package grid;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.BuildInfoProvider;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;

/**
 * A member of the cluster "orders" on loopback. Arguments: PORT PORT,PORT,PORT. The second port is
 * that of a lite member. Members find each other by a host name, but announce an address.
 */
public final class GridNode {
  public static void main(String[] arguments) throws Exception {
    PrintStream answers = System.out;
    System.setOut(System.err);
    HazelcastInstance instance = Hazelcast.newHazelcastInstance(config(arguments[0], arguments[1]));
    answers.println(id(instance.getCluster().getLocalMember()));

    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (line.equals("leave")) {
        instance.shutdown();
        answers.println("left");
      } else {
        answers.println(id(instance.getCluster().getMembers().iterator().next()));
      }
    }
    System.exit(0);
  }

  private static Config config(String port, String ports) {
    Config config =
        new Config()
            .setClusterName("orders")
            .setLiteMember(ports.contains("," + port + ","))
            .setProperty("hazelcast.phone.home.enabled", "false")
            .setProperty("hazelcast.socket.bind.any", "false")
            .setProperty("hazelcast.local.localAddress", "127.0.0.1")
            .setProperty("hazelcast.wait.seconds.before.join", "0")
            .setProperty("hazelcast.max.no.heartbeat.seconds", "20")
            .setProperty("hazelcast.merge.first.run.delay.seconds", "10")
            .setProperty("hazelcast.merge.next.run.delay.seconds", "10");
    config.getNetworkConfig().setPort(Integer.parseInt(port)).setPortAutoIncrement(false);
    JoinConfig join = config.getNetworkConfig().getJoin();
    join.getAutoDetectionConfig().setEnabled(false);
    join.getMulticastConfig().setEnabled(false);
    // Version 4 cannot join a member by another name than the one that it announces.
    String host =
        BuildInfoProvider.getBuildInfo().getVersion().startsWith("4.") ? "127.0.0.1" : "localhost";
    join.getTcpIpConfig().setEnabled(true).addMember(ports.replaceAll("\\d+", host + ":$0"));
    return config;
  }

  private static String id(Member member) {
    return member.getAddress().getHost() + ":" + member.getAddress().getPort();
  }
}
