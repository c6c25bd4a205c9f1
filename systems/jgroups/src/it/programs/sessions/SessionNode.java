package sessions;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.Version;
import org.jgroups.util.UUID;

/** A member of the cluster "orders", over TCP on loopback. Arguments: PORT PORT,PORT,PORT. */
public final class SessionNode {
  private static final String STACK =
      """
      <config xmlns="urn:org:jgroups">
        <TCP bind_addr="127.0.0.1" bind_port="%s" port_range="0" %s="false"/>
        <TCPPING initial_hosts="%s" port_range="0"/>
        <MERGE3 min_interval="2000" max_interval="5000"/>
        <FD_ALL3 timeout="15000" interval="3000"/>
        <VERIFY_SUSPECT timeout="1500"/>
        <pbcast.NAKACK2 use_mcast_xmit="false"/>
        <UNICAST3/>
        <pbcast.STABLE/>
        <pbcast.GMS join_timeout="1000" print_local_addr="false"/>
      </config>
      """;

  public static void main(String[] arguments) throws Exception {
    PrintStream answers = System.out;
    System.setOut(System.err);
    // The diagnostics would listen to a multicast address.
    String diagnostics =
        Version.printVersion().startsWith("4.") ? "enable_diagnostics" : "diag.enabled";
    String hosts = arguments[1].replaceAll("\\d+", "127.0.0.1[$0]");
    byte[] stack = STACK.formatted(arguments[0], diagnostics, hosts).getBytes();
    JChannel channel = new JChannel(new ByteArrayInputStream(stack));
    channel.connect("orders");
    Runtime.getRuntime().addShutdownHook(new Thread(channel::close));
    answers.println(id(channel.getAddress()));

    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (line.equals("leave")) {
        channel.disconnect();
        answers.println("left");
      } else {
        answers.println(id(channel.getView().getCoord()));
      }
    }
    System.exit(0);
  }

  private static String id(Address address) {
    return ((UUID) address).toStringLong().replace("-", "");
  }
}
