package dlsms.engine.transport;

import com.google.protobuf.ByteString;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import dlsms.wire.raft.HelloRequest;
import dlsms.wire.raft.HelloResponse;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node's description of itself, exchanged during member discovery.
 *
 * @param disk id of its data folder; 0 if it already knows the members
 * @param peers the nodes in its options, including itself: {@code HOST:PORT} by name
 * @param membership the newest membership that it knows; empty if it knows none
 */
record Hello(
        NodeId id, long disk, SortedMap<NodeId, String> peers, MembershipAt membership, Optional<String> clusterId) {

    private static final int PEERS_MAX = 100;

    Hello {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    }

    boolean knowsMembers() {
        return !membership.membership().members().isEmpty();
    }

    HelloRequest toRequest() {
        return HelloRequest.newBuilder()
                .setNodeId(id.value())
                .setDisk(disk)
                .putAllPeers(peersByName())
                .build();
    }

    HelloResponse toResponse() {
        return HelloResponse.newBuilder()
                .setNodeId(id.value())
                .setDisk(disk)
                .setMembership(ByteString.copyFrom(membership.membership().encode()))
                .setMembershipIndex(membership.index())
                .setClusterId(clusterId.orElse(""))
                .putAllPeers(peersByName())
                .build();
    }

    /** @throws IllegalArgumentException if the message is malformed */
    static Hello of(HelloRequest wire) {
        return new Hello(
                new NodeId(wire.getNodeId()),
                requireValidDiskId(wire.getDisk()),
                decodePeers(wire.getPeersMap()),
                new MembershipAt(0, Membership.NONE),
                Optional.empty());
    }

    /** @throws IllegalArgumentException if the message is malformed */
    static Hello of(HelloResponse wire) {
        boolean knowsMembers = !wire.getMembership().isEmpty();
        Membership members = knowsMembers
                ? WireMessages.decodeMembership(wire.getMembership().toByteArray())
                : Membership.NONE;
        return new Hello(
                new NodeId(wire.getNodeId()),
                knowsMembers ? 0 : requireValidDiskId(wire.getDisk()),
                decodePeers(wire.getPeersMap()),
                new MembershipAt(Math.max(0, wire.getMembershipIndex()), members),
                Optional.of(wire.getClusterId()).filter(id -> !id.isEmpty()));
    }

    private static long requireValidDiskId(long disk) {
        if (disk < 1) {
            throw new IllegalArgumentException("a disk's number is above 0, not " + disk);
        }
        return disk;
    }

    private static SortedMap<NodeId, String> decodePeers(Map<String, String> wire) {
        if (wire.size() > PEERS_MAX) {
            throw new IllegalArgumentException(wire.size() + " peers are more than " + PEERS_MAX);
        }
        SortedMap<NodeId, String> peers = new TreeMap<>();
        wire.forEach((id, address) -> peers.put(new NodeId(id), address));
        return peers;
    }

    private SortedMap<String, String> peersByName() {
        SortedMap<String, String> addressesByName = new TreeMap<>();
        peers.forEach((id, address) -> addressesByName.put(id.value(), address));
        return addressesByName;
    }
}
