package dlsms.core.rules.settings;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Picture;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.util.Optional;

/** Changes the pictures of areas and seats. The image data itself is stored by the state machine. */
public final class PictureRules {

    private PictureRules() {}

    public static Decision set(RuleContext context, LibraryCommand.SetPicture command) {
        if (command.seat().isEmpty()) {
            return command.area().area().isEmpty()
                    ? Decision.of(Refusal.AREA_UNKNOWN.rejected())
                    : context.withResolvedScope(command.area(), area -> set(context, area, command.change()));
        }
        return context.state()
                .seat(command.seat().get())
                .map(seat -> set(context, seat, command.change()))
                .orElseGet(() -> Decision.of(Refusal.SEAT_UNKNOWN.rejected()));
    }

    private static Decision set(RuleContext context, Scope area, Picture.Change change) {
        Picture before = context.state().places().detailsOf(area).picture();
        Picture after = change.applyTo(before);
        return checkLimits(context, before, after)
                .orElseGet(() ->
                        PlaceRules.updateDetails(context, Cause.PICTURE_SET, details -> details.with(after), area));
    }

    private static Decision set(RuleContext context, Seat seat, Picture.Change change) {
        Seat after = seat.with(change.applyTo(seat.details().picture()));
        return checkLimits(context, seat.details().picture(), after.details().picture())
                .orElseGet(() -> Decision.of(
                        new Outcome.Changed(after), LibraryEvent.Changed.updated(Cause.PICTURE_SET, seat, after)));
    }

    private static Optional<Decision> checkLimits(RuleContext context, Picture before, Picture after) {
        if (after.descriptions().size() > Picture.DESCRIPTIONS_MAX) {
            return Optional.of(Decision.of(Refusal.limitReached("pictureDescriptionsMax", Picture.DESCRIPTIONS_MAX)));
        }
        long addedBytes = after.file().bytes() - before.file().bytes();
        return context.state().pictures().totalBytes() + addedBytes > Picture.TOTAL_BYTES_MAX
                ? Optional.of(Decision.of(Refusal.limitReached("picturesBytesMax", Picture.TOTAL_BYTES_MAX)))
                : Optional.empty();
    }
}
