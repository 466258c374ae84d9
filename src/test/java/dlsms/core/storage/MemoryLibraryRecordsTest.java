package dlsms.core.storage;

class MemoryLibraryRecordsTest implements LibraryRecordsContract {

    private final LibraryRecords records = new MemoryLibraryRecords();

    @Override
    public LibraryRecords records() {
        return records;
    }

    @Override
    public LibraryRecords reopened() {
        return records;
    }
}
