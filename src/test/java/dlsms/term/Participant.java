package dlsms.term;

import dlsms.core.model.PersonalNotice;
import java.time.Instant;

/** Somebody or something that acts during a term. */
interface Participant {

    /** Returns the name under which the participant can be left out. */
    String name();

    /** Acts for the current step. The dice are the participant's own. */
    void act(SeededRandom dice);

    /** Does what can't wait until the next step, after everybody has acted. */
    default void actBefore(Instant nextStep, SeededRandom dice) {}

    /** Receives a message. */
    default void receive(PersonalNotice notice) {}
}
