package dlsms.feature.settings;

import com.google.protobuf.ByteString;
import dlsms.core.model.command.LibraryCommand;
import dlsms.integration.language.Language;
import dlsms.integration.language.LanguageFiles;
import dlsms.integration.language.LocalizedText;
import dlsms.integration.language.TranslationValidator;
import dlsms.integration.language.Translations;
import dlsms.service.Blocking;
import dlsms.service.Call;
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
        Replies.send(to, incoming -> {
            LibraryTexts.LanguageState languageState = texts.read(incoming.read(), request.getLanguage());
            return Blocking.compute(() -> toProto(languageState));
        });
    }

    @Override
    public void updateTexts(UpdateTextsRequest request, StreamObserver<TextsChange> to) {
        Replies.send(
                to,
                incoming -> toChangeProto(texts.update(
                        incoming.call("").withExpectedRevision(request.getExpectedRevision()),
                        request.getLanguage(),
                        request.getTextsMap())));
    }

    @Override
    public void deleteTexts(DeleteTextsRequest request, StreamObserver<TextsChange> to) {
        Replies.send(
                to,
                incoming -> toChangeProto(texts.delete(
                        incoming.call("").withExpectedRevision(request.getExpectedRevision()), request.getLanguage())));
    }

    @Override
    public void getLanguageFile(GetLanguageFileRequest request, StreamObserver<LanguageFile> to) {
        Replies.send(to, incoming -> {
            LibraryTexts.LanguageState languageState = texts.read(incoming.read(), request.getLanguage());
            byte[] file = Blocking.compute(
                    () -> LanguageFiles.write(languageState.translations().choose(languageState.tag())));
            return LanguageFile.newBuilder()
                    .setContent(ByteString.copyFrom(file))
                    .build();
        });
    }

    @Override
    public void setLanguageFile(SetLanguageFileRequest request, StreamObserver<TextsChange> to) {
        Replies.send(to, incoming -> {
            Call call = incoming.call("").withExpectedRevision(request.getExpectedRevision());
            LibraryCommand.SetTexts command = texts.replace(
                    call, request.getLanguage(), request.getContent().toByteArray());
            return Blocking.compute(() -> toChangeProto(command));
        });
    }

    private static TextsChange toChangeProto(LibraryCommand.SetTexts command) {
        var message = TextsChange.newBuilder().setLanguage(command.language());
        if (command.replace()) {
            LocalizedText.groupByBaseKey(command.texts()).keySet().stream()
                    .filter(key -> !Translations.english().containsKey(key))
                    .forEach(message::addUnknownKeys);
        }
        return message.build();
    }

    private static Texts toProto(LibraryTexts.LanguageState languageState) {
        String tag = languageState.tag();
        Language language = languageState.translations().choose(tag);
        Map<String, LocalizedText> defaults =
                languageState.translations().defaults(tag).texts();
        Map<String, LocalizedText> custom = languageState.translations().customFile(tag);
        var message = Texts.newBuilder()
                .setLanguage(tag)
                .setRevision(languageState.revision())
                .setBundled(!Translations.bundledFile(tag).isEmpty())
                .putAllLanguages(languageState.translations().names());
        Stream.concat(defaults.keySet().stream(), custom.keySet().stream())
                .distinct()
                .forEach(key -> {
                    var emptyText = new LocalizedText(key, Map.of());
                    message.addTexts(toEntryProto(
                                    tag, defaults.getOrDefault(key, emptyText), custom.getOrDefault(key, emptyText))
                            .setEnglish(Translations.english()
                                    .getOrDefault(key, emptyText)
                                    .defaultForm())
                            .setUntranslated(language.isUntranslated(key)));
                });
        return message.build();
    }

    private static TextEntry.Builder toEntryProto(String tag, LocalizedText defaultText, LocalizedText custom) {
        var entry = TextEntry.newBuilder().setKey(defaultText.key());
        LocalizedText english = Translations.english().getOrDefault(defaultText.key(), defaultText);
        for (String key : english.keysForLanguage(tag)) {
            entry.addForms(TextForm.newBuilder()
                    .setKey(key)
                    .setDefaultText(defaultText.form(key))
                    .setOwnText(custom.form(key)));
        }
        if (!custom.forms().isEmpty()) {
            TranslationValidator.validate(tag, custom).ifPresent(entry::setProblem);
        }
        return entry;
    }
}
