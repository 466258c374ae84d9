package dlsms.feature.settings;

import dlsms.core.model.Refusal;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.settings.HoursChange;
import dlsms.service.FailureException;
import java.util.List;

/** The command for a requested change of opening hours, with the closed days and smaller places that it reaches. */
public record HoursPlan(LibraryCommand.SetOpeningHours command, List<ClosedDay> closedDays, List<InnerPlace> places) {

    static HoursPlan of(LibraryState state, LibraryCommand.SetOpeningHours input, HoursChoices choices) {
        List<LibraryCommand.SetOpeningHours> parts =
                input.parts().stream().map(part -> resolve(state, part)).toList();
        LibraryCommand.SetOpeningHours requested = parts.getFirst().withFurther(parts.subList(1, parts.size()));
        return of(state.calendars(), requested, choices.resolve(state, requested.scope()));
    }

    private static LibraryCommand.SetOpeningHours resolve(LibraryState state, LibraryCommand.SetOpeningHours part) {
        return state.places()
                .find(part.scope())
                .map(scope -> part.with(part.specialDays().at(scope), List.of()))
                .orElseThrow(() -> new FailureException(Refusal.BRANCH_UNKNOWN));
    }

    private static HoursPlan of(Calendars before, LibraryCommand.SetOpeningHours requested, HoursChoices choices) {
        LibraryCommand.SetOpeningHours command = choices.applyTo(before, requested);
        return new HoursPlan(
                command,
                choices.closedDays(before, requested.specialDays()),
                InnerPlace.of(command.specialDays(), before, new HoursChange(before, command).after()));
    }
}
