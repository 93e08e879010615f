package dev.usher.gateway.estate.net;

import java.util.List;

/// Drops the packets of single TCP connections in one node, as a firewall does that has forgotten them. Neither end
/// gets a reset, and new connections work.
public record ForgetfulFirewall(NamespaceNetwork network, String node) {

    private static final String TABLE = """
            table inet forgotten {
              set connections { typeof ip saddr . tcp sport . ip daddr . tcp dport; }
              chain incoming {
                type filter hook input priority 0;
                ip saddr . tcp sport . ip daddr . tcp dport @connections drop
                ip daddr . tcp dport . ip saddr . tcp sport @connections drop
              }
              chain outgoing {
                type filter hook output priority 0;
                oifname != "lo" ip daddr . tcp dport . ip saddr . tcp sport @connections drop
              }
            }
            """;

    /// Forgets the connections that the node has accepted on `ports` and that are open now.
    ///
    /// @return their number
    public int forgetConnectionsTo(int... ports) {
        var rules = new StringBuilder(TABLE);
        int count = 0;
        for (int port : ports) {
            for (var line : openConnections(port)) {
                // The columns are the two queues, the node's own end and the peer's end.
                var columns = line.replaceAll("\\[::ffff:|]", "").split("\\s+", -1);
                var connection = (columns[3] + ":" + columns[2]).replace(":", " . ");
                rules.append("add element inet forgotten connections { %s }\n".formatted(connection));
                count++;
            }
        }
        network.run(node, "echo '" + rules + "' | nft -f -");
        return count;
    }

    private List<String> openConnections(int port) {
        return network.run(node, "ss -Htn state established sport = :" + port)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /// Lets the packets of all connections pass again.
    public void passAll() {
        network.run(node, "nft delete table inet forgotten");
    }
}
