package dlsms.term;

import dlsms.core.model.Actor;
import dlsms.core.model.Guest;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.util.List;

/**
 * Somebody who uses the library.
 *
 * @param branch the branch in which they usually work
 * @param needs the features without which they can't use a desk
 * @param friends the people with whom they share a room
 * @param trustsGates whether they rely on a gate to check them in
 */
record Person(
        UserId id,
        String name,
        Kind kind,
        String branch,
        List<String> needs,
        List<UserId> friends,
        boolean trustsGates) {

    enum Kind {
        /** Does what the latest message asks, in time. */
        RELIABLE,
        /** Comes late or not at all, and leaves without checking out. */
        FORGETFUL,
        /** Is reliable, and can use only some desks. */
        WITH_NEED,
        /** Is reliable, and reserves rooms for friends. */
        HOST,
        /** Is reliable, and comes to a host's meetings. */
        GUEST,
        /** Is reliable, and stays across midnight. */
        NIGHT_WORKER,
        /** Has imported reservations, but no password, and so never sees a page. */
        SWITCHED,
        /** Tries whatever might get them more, alone or with friends. */
        GREEDY,
        /** Is greedy, and works at the desk. */
        DESK_ASSISTANT,
        /** Knows only the answers to their own requests, and their push notifications. */
        READS_PUSH,
        /** Knows only the answers to their own requests, and the emails that are sent by default. */
        READS_EMAIL,
        /** Has their own reservations confirmed by email, and reads that instead of the page's answer. */
        READS_ONLY_EMAIL,
        /**
         * Knows only the words of the emails that are sent by default, and so gets seats only from the waitlist, the
         * draw and staff. Sleeps at night.
         */
        SLEEPER;

        boolean isMessageReader() {
            return this == READS_PUSH || this == READS_EMAIL || this == READS_ONLY_EMAIL || this == SLEEPER;
        }

        boolean isGreedy() {
            return this == GREEDY || this == DESK_ASSISTANT;
        }
    }

    Actor actor() {
        return new Actor(id, Role.STUDENT, name);
    }

    PartyRequest party() {
        return new PartyRequest(
                1, friends.stream().map(friend -> Guest.invited(friend, false)).toList());
    }
}
