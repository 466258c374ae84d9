package dlsms.term;

import dlsms.core.model.PersonalNotice;

/** Somebody or something that acts during a term. */
interface Participant {

    /** Returns the name under which the participant can be left out. */
    String name();

    /** Acts for the current step. The dice are the participant's own. */
    void act(SeededRandom dice);

    /** Receives a message. */
    default void receive(PersonalNotice notice) {}
}
