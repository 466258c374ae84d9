package dlsms.engine.raft;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A test cluster driven by text commands, each of which returns the nodes' effects. Nothing happens by itself: a
 * message stays on its link until a command delivers or drops it. The commands are:
 *
 * <pre>
 * nodes a b c                    creates nodes with an election timeout of 10 ticks and a heartbeat every 2
 * node a of a,b,c term=3 vote=b log=1,1,2 applied=1     creates a node with durable state; log lists each entry's term
 * node a of a/7,b,+d,~e/9 disk=7 base=2.5     a's disk is 7, d is a learner, e is returning; the log starts after 2.5
 * limits append=100 messages=2 bytes=1000 uncommitted=1000 suffix=1000     applies to nodes created later
 * a tick [N]                     runs N turns with one tick each; join the inputs below with " & " to share a turn
 * a propose x | a read 7 | a transfer b | a receive b Appended term=1 match=2
 * a add d | a promote d | a remove d     a lost b     a disk FULL
 * a sent b | a broke b           reports that a snapshot for b arrived completely, or failed
 * a crash-writing propose x      crashes before the turn's write
 * a compact 5                    compacts the applied entries up to index 5
 * snapshot a b                   delivers a snapshot of a's current state to b
 * restart a
 * deliver [a b | a]              delivers the queued messages of a link, a sender or all nodes, but not the replies
 * elect a                        lets a time out and delivers all messages; returns no output
 * settle [TICKS]                 delivers until no message is left, and repeats that after each tick
 * drop [a b | a]                 like deliver, but discards the messages
 * cut a b | heal a b | heal      cuts or restores a link in both directions; a cut link loses all messages
 * status a | members a           shows role, term, last entry, commit index and peers; or the members and their index
 * </pre>
 */
final class TranscriptCluster {

    private final SortedMap<String, TestRaftNode> machines = new TreeMap<>();
    private final List<TestRaftNode.InFlightMessage> network = new ArrayList<>();
    private final SortedSet<String> cut = new TreeSet<>();
    private RaftSettings.Limits limits = RaftSettings.Limits.DEFAULT;
    private long tickets;

    static TranscriptCluster of(String... nodes) {
        var wired = new TranscriptCluster();
        wired.run("nodes " + String.join(" ", nodes));
        return wired;
    }

    TestRaftNode machine(String id) {
        return Optional.ofNullable(machines.get(id))
                .orElseThrow(() -> new IllegalArgumentException("no node " + id + " among " + machines.keySet()));
    }

    /** Runs the commands and returns the output of the last one. */
    List<String> run(String... lines) {
        List<String> answer = List.of();
        for (String line : lines) {
            answer = runOne(line.trim());
        }
        return answer;
    }

    private List<String> runOne(String line) {
        List<String> words = List.of(line.split(" +"));
        List<String> rest = words.subList(1, words.size());
        return switch (words.getFirst()) {
            case "nodes" -> nodes(rest);
            case "node" -> node(words.get(1), words.get(3), Options.of(words.subList(4, words.size())));
            case "limits" -> limits(Options.of(rest));
            case "restart" -> restart(words.get(1));
            case "deliver" -> deliver(take(rest));
            case "elect" -> elect(machine(words.get(1)));
            case "settle" -> settle(rest.isEmpty() ? 0 : Integer.parseInt(rest.getFirst()));
            case "drop" -> drop(rest);
            case "cut" -> cut(words.get(1), words.get(2));
            case "heal" -> heal(rest);
            case "status" -> status(machine(words.get(1)).status());
            case "members" -> members(machine(words.get(1)).status());
            case "snapshot" ->
                machine(words.get(2)).receive(machine(words.get(1)).snapshot());
            default -> inputs(machine(words.getFirst()), String.join(" ", rest));
        };
    }

    private List<String> nodes(List<String> ids) {
        for (String id : ids) {
            node(id, String.join(",", ids), Options.of(List.of()));
        }
        return List.of();
    }

    private List<String> node(String id, String members, Options options) {
        var settings = new RaftSettings(
                new NodeId(id), options.number("disk", 0), TranscriptFormat.members(members), 10, 2, limits);
        var vote = Optional.of(options.text("vote", "-")).filter(it -> !it.equals("-"));
        var base = new LogBase(TranscriptFormat.position(options.text("base", "0.0")), 0);
        List<LogEntry> log = TranscriptFormat.log(options.text("log", ""), base.index());
        long lastTerm = log.isEmpty() ? base.position().term() : log.getLast().term();
        var hardState = new HardState(options.number("term", lastTerm), vote.map(NodeId::new));
        long applied = options.number("applied", base.index());
        var past = new RecoveredState(hardState, base, TestRaftNode.terms(log), List.of(), log, applied);
        machines.put(id, new TestRaftNode(settings, past, this::send, TestRaftNode.ZERO_RANDOM));
        return List.of();
    }

    private List<String> limits(Options options) {
        limits = new RaftSettings.Limits(
                (int) options.number("append", 1 << 20),
                (int) options.number("messages", 100),
                options.number("bytes", 1 << 20),
                options.number("uncommitted", 1 << 20),
                options.number("suffix", 1 << 20));
        return List.of();
    }

    private void send(TestRaftNode.InFlightMessage posted) {
        if (!cut.contains(link(posted.from(), posted.to()))
                && machines.containsKey(posted.to().value())) {
            network.add(posted);
        }
    }

    private static String link(Object one, Object other) {
        return one + " " + other;
    }

    private List<String> restart(String id) {
        machine(id).restart();
        return List.of();
    }

    private List<TestRaftNode.InFlightMessage> take(List<String> fromAndTo) {
        List<TestRaftNode.InFlightMessage> taken = new ArrayList<>();
        for (Iterator<TestRaftNode.InFlightMessage> it = network.iterator(); it.hasNext(); ) {
            TestRaftNode.InFlightMessage posted = it.next();
            if (Collections.indexOfSubList(
                            List.of(posted.from().value(), posted.to().value()), fromAndTo)
                    == 0) {
                taken.add(posted);
                it.remove();
            }
        }
        return taken;
    }

    private List<String> deliver(List<TestRaftNode.InFlightMessage> taken) {
        List<String> lines = new ArrayList<>();
        for (TestRaftNode.InFlightMessage posted : taken) {
            lines.addAll(
                    machine(posted.to().value()).turn(List.of(new Input.Received(posted.from(), posted.message()))));
        }
        return lines;
    }

    private List<String> elect(TestRaftNode machine) {
        for (int i = 0; i < 10; i++) {
            machine.turn(List.of(new Input.Tick()));
        }
        settle(0);
        if (machine.status().role() != RaftStatus.RoleName.LEADER) {
            throw new IllegalStateException(machine.id() + " was not elected");
        }
        return List.of();
    }

    private List<String> settle(int ticks) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i <= ticks; i++) {
            while (!network.isEmpty()) {
                lines.addAll(deliver(take(List.of())));
            }
            if (i < ticks) {
                machines.values().forEach(it -> lines.addAll(it.turn(List.of(new Input.Tick()))));
            }
        }
        return lines;
    }

    private List<String> drop(List<String> fromAndTo) {
        take(fromAndTo);
        return List.of();
    }

    private List<String> cut(String one, String other) {
        cut.add(link(one, other));
        cut.add(link(other, one));
        take(List.of(one, other));
        take(List.of(other, one));
        return List.of();
    }

    private List<String> heal(List<String> ends) {
        cut.removeIf(it -> ends.isEmpty() || List.of(it.split(" ")).containsAll(ends));
        return List.of();
    }

    private static List<String> status(RaftStatus status) {
        List<String> lines = new ArrayList<>();
        lines.add(status.self() + " " + status.role() + " term=" + status.term() + " last="
                + TranscriptFormat.of(status.last()) + " commit=" + status.commitIndex());
        for (RaftStatus.PeerStatus peer : status.peers()) {
            lines.add(peer.id() + " " + peer.state() + " match=" + peer.matchIndex() + " next=" + peer.nextIndex()
                    + (peer.active() ? "" : " silent"));
        }
        return lines;
    }

    private static List<String> members(RaftStatus status) {
        return List.of(
                status.self() + " " + TranscriptFormat.of(status.membership().membership()) + " from "
                        + status.membership().index());
    }

    private List<String> inputs(TestRaftNode machine, String text) {
        if (text.startsWith("compact ")) {
            return machine.compact(Long.parseLong(text.substring("compact ".length())));
        }
        if (text.startsWith("crash-writing ")) {
            return machine.turnThatCrashes(inputs(text.substring("crash-writing ".length())));
        }
        if (!text.startsWith("tick ")) {
            return machine.turn(inputs(text));
        }
        List<String> lines = new ArrayList<>();
        for (int i = Integer.parseInt(text.substring("tick ".length())); i > 0; i--) {
            lines.addAll(machine.turn(List.of(new Input.Tick())));
        }
        return lines;
    }

    private List<Input> inputs(String text) {
        List<Input> inputs = new ArrayList<>();
        for (String one : text.split(" & ")) {
            inputs.add(input(one.trim()));
        }
        return inputs;
    }

    private Input input(String text) {
        String[] words = text.split(" +", 3);
        return switch (words[0]) {
            case "tick" -> new Input.Tick();
            case "propose" -> new Input.Propose(++tickets, 0, words[1].getBytes(StandardCharsets.UTF_8));
            case "read" -> new Input.Read(Long.parseLong(words[1]));
            case "transfer" -> new Input.Transfer(new NodeId(words[1]));
            case "add" -> change(new MemberChange.Add(new NodeId(words[1]), ""));
            case "promote" -> change(new MemberChange.Promote(new NodeId(words[1])));
            case "remove" -> change(new MemberChange.Remove(new NodeId(words[1])));
            case "lost" -> new Input.PeerLost(new NodeId(words[1]));
            case "disk" -> new Input.DiskHealthChanged(DiskHealth.valueOf(words[1]));
            case "sent" -> new Input.SnapshotSent(new NodeId(words[1]), true);
            case "broke" -> new Input.SnapshotSent(new NodeId(words[1]), false);
            case "receive" -> new Input.Received(new NodeId(words[1]), TranscriptFormat.message(words[2]));
            default -> throw new IllegalArgumentException("no such input: " + text);
        };
    }

    private Input change(MemberChange change) {
        return new Input.ChangeMembers(++tickets, change);
    }

    /** The {@code key=value} options of a command. */
    private record Options(SortedMap<String, String> values) {

        static Options of(List<String> words) {
            SortedMap<String, String> values = new TreeMap<>();
            for (String word : words) {
                values.put(word.substring(0, word.indexOf('=')), word.substring(word.indexOf('=') + 1));
            }
            return new Options(values);
        }

        String text(String key, String absent) {
            return values.getOrDefault(key, absent);
        }

        long number(String key, long absent) {
            return Long.parseLong(values.getOrDefault(key, "" + absent));
        }
    }
}
