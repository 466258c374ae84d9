package dlsms.term;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a student takes from an English text about a reservation. It is parsed from the words, so that a missing
 * sentence or date misleads the student as it would a real one.
 */
record Instruction(Kind kind, Optional<Instant> deadline, Source source) {

    private static final Pattern BEFORE_DEADLINE = Pattern.compile("(?:[Cc]heck in|again|confirm) by ");

    /** The first kind whose words are in a text applies. */
    enum Kind {
        CONFIRM("Please confirm or decline"),
        CHECK_IN_UNLESS_SEATED("If you stay at your seat"),
        RETURN("[Cc]heck in again by"),
        CHECK_IN("[Cc]heck in by"),
        NO_CHECK_IN("don’t need to check in|no check-in needed"),
        NONE("");

        private final Pattern words;

        Kind(String words) {
            this.words = Pattern.compile(words);
        }
    }

    /** Where a student reads a text. */
    enum Source {
        ANSWER,
        LINK_PAGE,
        EMAIL,
        PUSH
    }

    /** @param reference gives the reader's time zone, and the day of a time that has no date */
    static Instruction parse(String text, ZonedDateTime reference, Source source) {
        Kind kind = Stream.of(Kind.values())
                .filter(each -> each.words.matcher(text).find())
                .findFirst()
                .orElseThrow();
        return new Instruction(kind, new WrittenTimes(text, reference).after(BEFORE_DEADLINE), source);
    }

    /** Returns the instruction as it is once the student has followed it. */
    Instruction asDone() {
        return new Instruction(Kind.NONE, Optional.empty(), source);
    }

    boolean asksForCheckIn() {
        return kind == Kind.CHECK_IN || kind == Kind.CHECK_IN_UNLESS_SEATED || kind == Kind.RETURN;
    }

    /** Returns whether the deadline may have passed when the student next looks at the clock. */
    boolean isLastChance(Instant now) {
        return deadline.isPresent()
                && !now.plus(SimulatedTerm.STEP).plusSeconds(60).isBefore(deadline.get());
    }
}
