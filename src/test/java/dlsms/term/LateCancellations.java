package dlsms.term;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import java.time.LocalDate;
import java.util.List;

/** Students notice late in the evening that they won't come tomorrow, and cancel their seat. */
record LateCancellations(SimulatedTerm term) {

    private static final int FROM_MINUTE = 22 * 60 + 30;
    private static final int UNTIL_MINUTE = 24 * 60;

    /** Of these occasions, about five a week are late in the evening. */
    private static final int OCCASIONS_PER_WEEK = 80;

    List<Participant> actions() {
        return List.of(new RandomEvent("late cancellations", OCCASIONS_PER_WEEK, this::cancel));
    }

    private void cancel(SeededRandom dice) {
        Person person = dice.oneOf(term.layout.people.stream()
                .filter(each -> each.kind() == Person.Kind.RELIABLE || each.kind() == Person.Kind.FORGETFUL)
                .toList());
        var pages = new UserView(term.service, person);
        ZoneOffsets zone = pages.calendar().zone();
        LocalDate today = pages.today();
        var evening = new Slot(zone.toInstant(today, FROM_MINUTE), zone.toInstant(today, UNTIL_MINUTE));
        if (evening.contains(term.service.now())) {
            pages.ownReservations().stream()
                    .filter(own -> pages.calendar().day(own.slot().start()).equals(today.plusDays(1)))
                    .findFirst()
                    .ifPresent(own -> term.service.send(person.actor(), new LibraryCommand.Cancel(own.id())));
        }
    }
}
