package dlsms.engine.raft;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The members of the cluster (T§4), as carried by an entry of kind {@link LogEntry.Kind#MEMBERS}. Immutable. */
public final class Membership {

    /** The empty membership of a node that doesn't belong to a cluster yet. */
    public static final Membership NONE = new Membership(List.of());

    /** The maximum number of members, counting all roles. */
    public static final int MEMBERS_MAX = 32;

    private final SortedMap<NodeId, Member> members;
    private final SortedSet<NodeId> voters;

    /** @throws IllegalArgumentException if two members have the same name, or there are too many */
    public Membership(List<Member> members) {
        SortedMap<NodeId, Member> byId = new TreeMap<>();
        for (Member member : members) {
            if (byId.put(member.id(), member) != null) {
                throw new IllegalArgumentException("two members are called " + member.id());
            }
        }
        if (byId.size() > MEMBERS_MAX) {
            throw new IllegalArgumentException(byId.size() + " members are more than " + MEMBERS_MAX);
        }
        this.members = Collections.unmodifiableSortedMap(byId);
        SortedSet<NodeId> voterIds = new TreeSet<>();
        for (Member member : byId.values()) {
            if (member.isVoter()) {
                voterIds.add(member.id());
            }
        }
        this.voters = Collections.unmodifiableSortedSet(voterIds);
    }

    /** Creates a membership of voters that have no address and are not bound to a disk id. */
    public static Membership ofVoters(SortedSet<NodeId> ids) {
        List<Member> members = new ArrayList<>();
        for (NodeId id : ids) {
            members.add(new Member(id, "", Member.Role.VOTER, 0));
        }
        return new Membership(members);
    }

    /** Returns all members, sorted by name. */
    public List<Member> members() {
        return List.copyOf(members.values());
    }

    /** Returns the sorted names of the voters. */
    public SortedSet<NodeId> voters() {
        return voters;
    }

    /** Returns the member with this name, if any. */
    public Optional<Member> member(NodeId id) {
        return Optional.ofNullable(members.get(id));
    }

    /** Returns whether {@code id} is a member, in any role. */
    public boolean contains(NodeId id) {
        return members.containsKey(id);
    }

    public boolean isVoter(NodeId id) {
        return voters.contains(id);
    }

    /**
     * Returns whether {@code id} is a voter and its recorded disk is {@code diskId} or unknown. Only then do its votes
     * and acknowledgements count.
     */
    public boolean isVoterOnDisk(NodeId id, long diskId) {
        return isVoter(id) && isMemberOnDisk(id, diskId);
    }

    /** Returns whether {@code id} is a member (in any role) and its recorded disk is {@code diskId} or unknown. */
    boolean isMemberOnDisk(NodeId id, long diskId) {
        Member member = members.get(id);
        return member != null && (member.disk() == 0 || member.disk() == diskId);
    }

    /** Returns whether {@code ids} contains a majority of the voters. */
    boolean hasQuorum(SortedSet<NodeId> ids) {
        int count = 0;
        for (NodeId id : ids) {
            count += voters.contains(id) ? 1 : 0;
        }
        return Quorum.isMajority(count, voters.size());
    }

    /** Returns a copy with {@code member} added, or replaced if its name exists. */
    public Membership with(Member member) {
        List<Member> newMembers = new ArrayList<>(without(member.id()).members());
        newMembers.add(member);
        return new Membership(newMembers);
    }

    /** Returns a copy without {@code id}. */
    public Membership without(NodeId id) {
        List<Member> newMembers = new ArrayList<>(members.values());
        newMembers.removeIf(member -> member.id().equals(id));
        return new Membership(newMembers);
    }

    /** Encodes each member as one line of ASCII: role, name, disk, address. */
    public byte[] encode() {
        var text = new StringBuilder();
        for (Member member : members.values()) {
            text.append(member.role()).append(' ').append(member.id()).append(' ');
            text.append(member.disk()).append(' ').append(member.address()).append('\n');
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** @throws IllegalArgumentException if the bytes are not an encoded membership */
    public static Membership decode(byte[] bytes) {
        List<Member> members = new ArrayList<>();
        for (String line : new String(bytes, StandardCharsets.US_ASCII).split("\n")) {
            if (line.isEmpty()) {
                continue;
            }
            String[] fields = line.split(" ", -1);
            if (fields.length != 4) {
                throw new IllegalArgumentException("no member: " + line);
            }
            members.add(new Member(
                    new NodeId(fields[1]), fields[3], Member.Role.valueOf(fields[0]), Long.parseLong(fields[2])));
        }
        return new Membership(members);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Membership membership && members.equals(membership.members);
    }

    @Override
    public int hashCode() {
        return members.keySet().hashCode();
    }

    @Override
    public String toString() {
        return members.values().toString();
    }
}
