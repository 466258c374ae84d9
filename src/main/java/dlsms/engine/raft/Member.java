package dlsms.engine.raft;

import java.util.Locale;

/**
 * A member of the cluster.
 *
 * @param address address of its peer port, {@code HOST:PORT}; Raft only stores it
 * @param disk id of the member's data folder. Votes and acknowledgements from any other folder don't count; 0 accepts
 *     any folder
 */
public record Member(NodeId id, String address, Role role, long disk) {

    /** The role of a member, which determines whether it counts towards majorities. */
    public enum Role {
        /** A member that votes and counts towards commits. */
        VOTER,
        /**
         * A member that receives the log but doesn't count towards majorities until an operator promotes it (T§4.2.1).
         */
        LEARNER,
        /**
         * A voter that lost its disk. It is a learner until it has caught up; then the leader makes it a voter again.
         */
        RETURNING
    }

    /** @throws IllegalArgumentException if the address can't be encoded in an entry, or the disk id is negative */
    public Member {
        if (!isAddress(address)) {
            throw new IllegalArgumentException("an address has up to 300 printable characters, not: " + address);
        }
        if (disk < 0) {
            throw new IllegalArgumentException("a disk's number is not negative: " + disk);
        }
    }

    /** Returns whether {@code text} is a valid address: at most 300 printable characters, without spaces. */
    public static boolean isAddress(String text) {
        return text.length() <= 300 && text.chars().noneMatch(c -> c <= ' ' || c > '~');
    }

    public boolean isVoter() {
        return role == Role.VOTER;
    }

    /** Returns a string such as {@code n1@10.0.0.1:9191 voter 38261e851d20216c}, with the disk id in hexadecimal. */
    @Override
    public String toString() {
        return id + (address.isEmpty() ? "" : "@" + address) + " " + role.name().toLowerCase(Locale.ROOT)
                + (disk == 0 ? "" : " " + Long.toHexString(disk));
    }

    public Member withRole(Role newRole) {
        return new Member(id, address, newRole, disk);
    }

    public Member withAddress(String newAddress) {
        return new Member(id, newAddress, role, disk);
    }

    public Member withDiskId(long newDiskId) {
        return new Member(id, address, role, newDiskId);
    }
}
