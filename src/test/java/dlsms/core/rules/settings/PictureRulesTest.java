package dlsms.core.rules.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Picture;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.Library;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PictureRulesTest {

    private static final Optional<SeatId> SEAT = Optional.of(new SeatId(1));
    private static final Optional<SeatId> AREA = Optional.empty();

    private final Library library = Library.open();

    private Outcome set(Optional<SeatId> owner, Picture.Change change) {
        Scope area = Scope.of(library.state.seat(SEAT.get()).orElseThrow());
        return library.does(Actor.SYSTEM, new LibraryCommand.SetPicture(area, owner, change));
    }

    private static Picture.Change file(int bytes) {
        var file = bytes == 0 ? Picture.File.NONE : new Picture.File("hash" + bytes, bytes, 4, 3);
        return new Picture.Change(Optional.of(new Picture.Upload(file, Picture.Content.NONE)), new TreeMap<>());
    }

    @Test
    void picturesAreHashedAndLeaveNothingBehind() {
        long empty = library.state.hash();
        set(AREA, file(1));
        long withPlan = library.state.hash();
        set(SEAT, file(1));
        assertThat(library.state.hash()).isNotIn(empty, withPlan);

        set(SEAT, file(0));
        assertThat(library.state.hash()).isEqualTo(withPlan).isNotEqualTo(empty);
        set(AREA, file(0));
        assertThat(library.state.hash()).isEqualTo(empty);
    }

    @Test
    void totalIsLimitedAndAReplacedFileMakesRoom() {
        set(AREA, file(Picture.TOTAL_BYTES_MAX - 10));

        assertThat(set(SEAT, file(11))).isEqualTo(Refusal.limitReached("picturesBytesMax", Picture.TOTAL_BYTES_MAX));
        assertThat(set(SEAT, file(9))).isInstanceOf(Outcome.Changed.class);
        assertThat(set(SEAT, file(10))).isInstanceOf(Outcome.Changed.class);
    }

    @Test
    void descriptionsAreLimited() {
        var texts = new TreeMap<String, String>();
        IntStream.rangeClosed(0, Picture.DESCRIPTIONS_MAX).forEach(number -> texts.put("l" + number, "Bright"));

        assertThat(set(SEAT, new Picture.Change(Optional.empty(), texts)))
                .isEqualTo(Refusal.limitReached("pictureDescriptionsMax", Picture.DESCRIPTIONS_MAX));
    }
}
