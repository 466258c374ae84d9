package dlsms.core.model.command;

import dlsms.core.model.OwnFeatures;
import dlsms.core.model.SeatFeature;

/** A command that changes the library's {@link OwnFeatures}. */
public sealed interface OwnFeatureCommand extends LibraryCommand.FeatureCommand, LibraryCommand.StaffOnly {

    /** Adds a feature, or replaces its names. */
    record SetSeatFeature(SeatFeature feature, OwnFeatures.Names names)
            implements OwnFeatureCommand, LibraryCommand.SettingsChange {}

    /** Removes a feature that is not in use. */
    record RemoveSeatFeature(SeatFeature feature) implements OwnFeatureCommand {}
}
