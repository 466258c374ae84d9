package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.CommandIdentity;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.Request;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Actor;
import dlsms.core.model.Cluster;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Picture;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.SeatCommands;
import dlsms.engine.port.NodeTooOldException;
import dlsms.engine.raft.LogEntry;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandCodecTest {

    private static final Instant NOON = Instant.parse("2026-11-02T12:00:00.123456Z");
    private static final UserId USER = new UserId(7);
    private static final SeatId SEAT = new SeatId(3);
    private static final Actor ACTOR = new Actor(USER, Role.STAFF, "S7");

    /** At least one command of each type, as {@link #examplesCoverEveryCommandType} checks. */
    private static final List<LibraryCommand> COMMANDS = Stream.concat(
                    SeatCommands.ofEachKind(NOON).stream(),
                    Stream.of(
                            new LibraryCommand.InitializeCluster(new Cluster("c1", "a secret".getBytes())),
                            new LibraryCommand.Register("S1", "Zoë \u0000 名", "$2b$12$hash", Role.STAFF),
                            new CredentialCommand.AdoptKeys(new UserId(7), new UserId(3)),
                            new CredentialCommand.NoteKeyUse(new UserId(7), "SCREEN", new Scope("Main", "Hall")),
                            new LibraryCommand.SetOpeningHours(
                                    Scope.ALL,
                                    Optional.empty(),
                                    new TreeMap<>(),
                                    new TreeSet<>(),
                                    true,
                                    List.of(new SpecialDays(
                                            new Scope("Main", "Night"),
                                            new TreeMap<>(Map.of(LocalDate.EPOCH, new SpecialDay(List.of(), "Works"))),
                                            new TreeSet<>(List.of(LocalDate.EPOCH.plusDays(1))))),
                                    true,
                                    List.of(new SpecialDays(new Scope("Main", "Hall"), new TreeMap<>(), new TreeSet<>())
                                            .toCommand(true))),
                            new LibraryCommand.AddSeat("", "", false, true, false),
                            new LibraryCommand.Reserve(
                                    new UserId(-1), new SeatId(Integer.MIN_VALUE), new Slot(NOON, Instant.EPOCH)),
                            new LibraryCommand.Reserve(
                                    USER, SEAT, new Slot(NOON, NOON), false, new PartyRequest(1, List.of(), "研讨")),
                            new LibraryCommand.ReserveAny(
                                    new SeatCriteria(
                                            USER,
                                            new Slot(NOON, NOON),
                                            List.of(SeatPreference.of(SEAT)),
                                            PartyRequest.ALONE),
                                    2,
                                    true),
                            new LibraryCommand.Cancel(new ReservationId(0)),
                            new ChangeReservations(
                                    List.of(
                                            new ChangeReservations.Cancel(new ReservationId(1)),
                                            new ChangeReservations.WithdrawNoShow(new ReservationId(2)),
                                            new ChangeReservations.CheckIn(
                                                    new ReservationId(11), Optional.of(Proof.CODE)),
                                            new ChangeReservations.StepAway(new ReservationId(12)),
                                            new ChangeReservations.CheckOut(new ReservationId(13)),
                                            new ChangeReservations.Undo(
                                                    new ReservationId(14), Optional.of(Proof.NETWORK)),
                                            new ChangeReservations.Edit(
                                                    new ReservationId(3),
                                                    Optional.of(SEAT),
                                                    false,
                                                    Optional.of(Instant.EPOCH),
                                                    Optional.empty(),
                                                    true),
                                            new ChangeReservations.Edit(
                                                    new ReservationId(4),
                                                    Optional.empty(),
                                                    true,
                                                    Optional.empty(),
                                                    Optional.of(NOON),
                                                    false)),
                                    "00112233aabbccdd"),
                            new LibraryCommand.JoinWaitlist(USER, Optional.of(SEAT), "", Optional.of(Instant.EPOCH)),
                            new LibraryCommand.JoinWaitlist(USER, Optional.empty(), "Main", Optional.empty()),
                            new LibraryCommand.Notify(SEAT, "free\nnow"),
                            new LibraryCommand.Operation("x".repeat(65_536), "client-1"),
                            new OwnFeatureCommand.SetSeatFeature(
                                    new SeatFeature("own_dock2"),
                                    new OwnFeatures.Names("Dock", new TreeMap<>(Map.of("zh", "扩展坞")))),
                            new OwnFeatureCommand.RemoveSeatFeature(new SeatFeature("own_dock2")),
                            new LibraryCommand.ChangeSeat(
                                    SEAT,
                                    SeatChange.builder()
                                            .feature(new SeatFeature("own_dock2"), true)
                                            .feature(SeatFeature.QUIET, false)
                                            .build(),
                                    LibraryCommand.WhenReserved.REFUSE),
                            new LibraryCommand.EndSeatReport(new SeatId(1), true),
                            new PresenceCommand.FinishRound(
                                    new Scope("Main", "Silent"),
                                    Instant.ofEpochSecond(60),
                                    12,
                                    9,
                                    List.of(new PresenceCommand.EmptySeat(
                                            new ReservationId(3), Instant.ofEpochSecond(90))),
                                    2),
                            new PresenceCommand.ClearSeat(new SeatId(4)),
                            new LibraryCommand.SetPicture(
                                    new Scope("Main", "Hall"),
                                    Optional.of(SEAT),
                                    new Picture.Change(
                                            Optional.of(new Picture.Upload(
                                                    new Picture.File("ab", 2, 4, 3),
                                                    new Picture.Content("image/png", ByteBuffer.wrap(new byte[2])))),
                                            new TreeMap<>(Map.of("de", "Hell")))),
                            new LibraryCommand.ChooseMessages(USER, new TreeMap<>(), false, Optional.of("pt-BR")),
                            new PrivacyCommand.SetTerms("Quiet", "", false, new TreeMap<>(Map.of("de", "Ruhe"))),
                            new LibraryCommand.IfUnchanged(
                                    "00112233aabbccdd",
                                    new PrivacyCommand.SetTerms("Quiet", "", true, new TreeMap<>())),
                            new PrivacyCommand.AcceptTerms(1, "de"),
                            new LibraryCommand.SetRetention(-1)))
            .toList();

    @Test
    void examplesCoverEveryCommandType() {
        var kinds = Stream.of(LibraryCommand.class, PresenceCommand.class, PartyCommand.class)
                .flatMap(type -> Stream.of(type.getPermittedSubclasses()))
                .filter(type -> !type.isInterface());
        assertThat(COMMANDS).extracting(Object::getClass).contains(kinds.toArray(Class[]::new));
    }

    @Test
    void commandsSurviveARoundTrip() {
        for (LibraryCommand command : COMMANDS) {
            var request = new Request("request-1", ACTOR, command);
            assertThat(CommandCodec.decode(CommandCodec.encode(request))).isEqualTo(request);
            var explained = new Request("", ACTOR.withReason("it is broken"), command);
            assertThat(CommandCodec.decode(CommandCodec.encode(explained))).isEqualTo(explained);
        }
    }

    /** Two nodes may run different versions, and retries of a command may span an upgrade. */
    @Test
    void commandIdentityIgnoresActorAndRequestId() {
        for (LibraryCommand command : COMMANDS) {
            byte[] alone = identity("", new Actor(new UserId(0), Role.STUDENT, ""), command);
            assertThat(identity("request-1", ACTOR, command)).isEqualTo(alone);
            assertThat(identity("r".repeat(300), Actor.SYSTEM, command)).isEqualTo(alone);
            boolean drawn = command instanceof LibraryCommand.Register
                    || command instanceof LibraryCommand.InitializeCluster
                    || command instanceof LibraryCommand.SetTimeBack
                    || command instanceof LibraryCommand.SetPassword
                    || hasProof(command);
            assertThat(CommandCodec.decode(alone).command().equals(command)).isEqualTo(!drawn);
        }
    }

    /** Returns whether the command has a proof or a list of recent reservations, which may differ between retries. */
    private static boolean hasProof(LibraryCommand command) {
        return switch (command) {
            case LibraryCommand.CheckIn checkIn -> checkIn.proof().isPresent();
            case LibraryCommand.SitDown sitDown -> sitDown.proof().isPresent();
            case LibraryCommand.Move move -> move.proof().isPresent();
            case LibraryCommand.ReportProblem report -> report.proof().isPresent();
            case LibraryCommand.Undo undo -> undo.proof().isPresent();
            case ChangeReservations list ->
                list.changes().stream()
                        .anyMatch(change -> change instanceof ChangeReservations.Step step && hasProof(step.command()));
            case PresenceCommand.ReportEmpty report -> report.proof().isPresent();
            default -> command instanceof PresenceCommand.Arrive || command instanceof PresenceCommand.PassGate;
        };
    }

    @Test
    void commandIdentityIgnoresRandomValues() {
        var register = new LibraryCommand.Register("S1", "Ann", "$2b$12$one", Role.STUDENT);
        var again = new LibraryCommand.Register("S1", "Ann", "$2b$12$other", Role.STUDENT);
        assertThat(identity("r", ACTOR, register)).isEqualTo(identity("r", ACTOR, again));
        var other = new LibraryCommand.Register("S2", "Ann", "$2b$12$one", Role.STUDENT);
        assertThat(identity("r", ACTOR, register)).isNotEqualTo(identity("r", ACTOR, other));
        var found = new LibraryCommand.InitializeCluster(new Cluster("c1", new byte[] {1}));
        var foundAgain = new LibraryCommand.InitializeCluster(new Cluster("c2", new byte[] {2}));
        assertThat(identity("r", ACTOR, found)).isEqualTo(identity("r", ACTOR, foundAgain));

        var back = new LibraryCommand.SetTimeBack(Instant.parse("2026-02-03T10:00:00Z"));
        var backAgain = new LibraryCommand.SetTimeBack(Instant.parse("2026-02-03T10:00:09Z"));
        assertThat(identity("r", ACTOR, back)).isEqualTo(identity("r", ACTOR, backAgain));
    }

    private static byte[] identity(String requestId, Actor actor, LibraryCommand command) {
        var request = new Request(requestId, actor, command);
        return CommandIdentity.of(CommandCodec.encode(request), request);
    }

    @Test
    void outOfRangeInstantsAreClamped() {
        var command = new LibraryCommand.Reserve(USER, SEAT, new Slot(Instant.MIN, Instant.MAX));
        var decoded = CommandCodec.decode(CommandCodec.encode(new Request("", ACTOR, command)));
        Slot slot = ((LibraryCommand.Reserve) decoded.command()).slot();
        assertThat(slot.start()).isBefore(Instant.parse("-9999-01-01T00:00:00Z"));
        assertThat(slot.end()).isAfter(Instant.parse("9999-12-31T00:00:00Z"));
        assertThat(CommandCodec.decode(CommandCodec.encode(decoded))).isEqualTo(decoded);
    }

    @Test
    void commandDescriptionIsOneLineWithoutSecrets() {
        var log = new CommittedLog();
        for (LibraryCommand command : COMMANDS) {
            String text = CommandCodec.describe(log.add(new Request("", ACTOR, command)));
            assertThat(text)
                    .isNotBlank()
                    .hasSizeLessThan(500)
                    .doesNotContain("secret")
                    .doesNotContain("$2b$")
                    .doesNotContainPattern("\\p{Cntrl}")
                    .endsWith(" by user 7");
        }
        assertThat(CommandCodec.describe(log.add(LogEntry.Kind.NOOP, new byte[0])))
                .isEqualTo("noop");
        assertThat(CommandCodec.describe(log.add(new LibraryCommand.Tick()))).isEqualTo("tick by system");
        assertThat(CommandCodec.describe(log.add(new LibraryCommand.SetRetention(30))))
                .isEqualTo("keep history for 30 days by system");
    }

    @Test
    void fieldsAndCommandsFromALaterReleaseAreReportedAsUnknown() {
        for (LibraryCommand command : COMMANDS) {
            byte[] encoded = CommandCodec.encode(new Request("r", ACTOR, command));
            assertThat(CommandCodec.supports(encoded)).as(command.toString()).isTrue();
            byte[] withOneFieldMore = Arrays.copyOf(encoded, encoded.length + 3);
            withOneFieldMore[encoded.length] = (byte) 0xF8; // field 31, a varint
            withOneFieldMore[encoded.length + 1] = 0x01;
            withOneFieldMore[encoded.length + 2] = 0x05;
            assertThat(CommandCodec.supports(withOneFieldMore)).isFalse();
        }
        byte[] unknownKind = dlsms.wire.command.Command.newBuilder()
                .setActor(dlsms.wire.command.Actor.getDefaultInstance())
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                900,
                                UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(ByteString.EMPTY)
                                        .build())
                        .build())
                .build()
                .toByteArray();
        assertThat(CommandCodec.supports(unknownKind)).isFalse();
        assertThat(CommandCodec.supports(new byte[] {1, 2, 3})).isFalse();
        assertThatThrownBy(() -> CommandCodec.decode(unknownKind))
                .isInstanceOf(NodeTooOldException.class)
                .hasMessageContaining("upgrade it");
    }

    @Test
    void invalidBytesAreReportedAsCorruption() {
        assertThatThrownBy(() -> CommandCodec.decode(new byte[0])).isInstanceOf(CorruptDataException.class);
        byte[] whole = CommandCodec.encode(new Request("r", ACTOR, COMMANDS.get(4)));
        var random = new Random(5);
        for (int i = 0; i < 2_000; i++) {
            byte[] bytes = Arrays.copyOf(whole, random.nextInt(whole.length));
            if (bytes.length > 0) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            decodesOrIsCorrupt(bytes);
        }
    }

    private static void decodesOrIsCorrupt(byte[] bytes) {
        try {
            assertThat(CommandCodec.decode(bytes).command()).isNotNull();
        } catch (CorruptDataException | NodeTooOldException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }
}
