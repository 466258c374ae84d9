package dlsms.core.rules.settings;

import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Revisions;

/** Decides which revision a change of settings must expect. */
public final class Preconditions {

    private Preconditions() {}

    /** Returns the current revision of the settings that the command changes. */
    public static String currentRevision(LibraryState state, LibraryCommand.SettingsChange change) {
        return switch (change) {
            case LibraryCommand.SetBookingRules _ ->
                Revisions.ofRules(state.rules().all());
            case LibraryCommand.SetOpeningHours _ ->
                Revisions.ofHours(state.calendars().all());
            case LibraryCommand.SetTexts set -> Revisions.ofTexts(state, set.language());
            case LibraryCommand.ChangePlace place ->
                Revisions.ofPlace(state.places()
                        .find(place.scope())
                        .flatMap(state.places().details()::get));
            case PrivacyCommand.SetTerms _, OwnFeatureCommand.SetSeatFeature _ ->
                Revisions.ofPlace(state.places().detailsOf(Scope.ALL));
        };
    }
}
