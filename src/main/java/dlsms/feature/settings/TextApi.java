package dlsms.feature.settings;

import com.google.protobuf.ByteString;
import dlsms.core.seat.command.SeatCommand;
import dlsms.integration.language.Language;
import dlsms.integration.language.LanguageFiles;
import dlsms.integration.language.Text;
import dlsms.integration.language.TextCheck;
import dlsms.integration.language.Translations;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.DeleteTextsRequest;
import dlsms.wire.v1.GetLanguageFileRequest;
import dlsms.wire.v1.GetTextsRequest;
import dlsms.wire.v1.LanguageFile;
import dlsms.wire.v1.SetLanguageFileRequest;
import dlsms.wire.v1.TextEntry;
import dlsms.wire.v1.TextForm;
import dlsms.wire.v1.TextServiceGrpc;
import dlsms.wire.v1.Texts;
import dlsms.wire.v1.TextsChange;
import dlsms.wire.v1.UpdateTextsRequest;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.stream.Stream;

/** Implements the gRPC service dlsms.v1.TextService. */
public final class TextApi extends TextServiceGrpc.TextServiceImplBase {

    private final LibraryTexts texts;

    public TextApi(LibraryTexts texts) {
        this.texts = texts;
    }

    @Override
    public void getTexts(GetTextsRequest request, StreamObserver<Texts> to) {
        Replies.send(to, incoming -> texts.read(incoming.read(), request.getLanguage()), TextApi::message);
    }

    @Override
    public void updateTexts(UpdateTextsRequest request, StreamObserver<TextsChange> to) {
        Replies.send(
                to,
                incoming -> texts.update(incoming.call(""), request.getLanguage(), request.getTextsMap()),
                TextApi::change);
    }

    @Override
    public void deleteTexts(DeleteTextsRequest request, StreamObserver<TextsChange> to) {
        Replies.send(to, incoming -> texts.delete(incoming.call(""), request.getLanguage()), TextApi::change);
    }

    @Override
    public void getLanguageFile(GetLanguageFileRequest request, StreamObserver<LanguageFile> to) {
        Replies.send(
                to,
                incoming -> texts.read(incoming.read(), request.getLanguage()),
                now -> LanguageFile.newBuilder()
                        .setContent(ByteString.copyFrom(
                                LanguageFiles.write(now.all().choose(now.tag()))))
                        .build());
    }

    @Override
    public void setLanguageFile(SetLanguageFileRequest request, StreamObserver<TextsChange> to) {
        Replies.send(
                to,
                incoming -> texts.replace(
                        incoming.call(""),
                        request.getLanguage(),
                        request.getContent().toByteArray()),
                TextApi::change);
    }

    private static TextsChange change(SeatCommand.SetTexts command) {
        var message = TextsChange.newBuilder().setLanguage(command.language());
        if (command.replace()) {
            Text.group(command.texts()).keySet().stream()
                    .filter(key -> !Translations.english().containsKey(key))
                    .forEach(message::addUnknownKeys);
        }
        return message.build();
    }

    private static Texts message(LibraryTexts.Current now) {
        String tag = now.tag();
        Language shown = now.all().choose(tag);
        Map<String, Text> defaults = now.all().defaults(tag).texts();
        Map<String, Text> own = now.all().ownFile(tag);
        var message = Texts.newBuilder()
                .setLanguage(tag)
                .setBundled(!Translations.bundledFile(tag).isEmpty())
                .putAllLanguages(now.all().names());
        Stream.concat(defaults.keySet().stream(), own.keySet().stream())
                .distinct()
                .forEach(key -> {
                    var none = new Text(key, Map.of());
                    message.addTexts(entry(tag, defaults.getOrDefault(key, none), own.getOrDefault(key, none))
                            .setEnglish(Translations.english()
                                    .getOrDefault(key, none)
                                    .general())
                            .setUntranslated(shown.isUntranslated(key)));
                });
        return message.build();
    }

    private static TextEntry.Builder entry(String tag, Text usual, Text own) {
        var entry = TextEntry.newBuilder().setKey(usual.key());
        Text english = Translations.english().getOrDefault(usual.key(), usual);
        for (String key : english.keysIn(tag)) {
            entry.addForms(TextForm.newBuilder()
                    .setKey(key)
                    .setDefaultText(usual.form(key))
                    .setOwnText(own.form(key)));
        }
        if (!own.forms().isEmpty()) {
            TextCheck.problem(tag, own).ifPresent(entry::setProblem);
        }
        return entry;
    }
}
