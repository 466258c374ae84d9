package dlsms.core.storage;

/** Thrown if the data folder belongs to another node or cluster, or has a format that this release doesn't know. */
public final class WrongDataFolderException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public WrongDataFolderException(String message) {
        super(message);
    }
}
