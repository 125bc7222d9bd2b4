/* Batch files handed in by a page: nothing is taken before all is there, refused rows are told as
 * they stood in the file, and their list can be mended and handed in again. */
#include "app/bank_fixture.h"

#include "app/evidence/batch_report.h"
#include "app/evidence/batch_file_upload.h"
#include "host/json_ref.h"
#include "intake/workbook.h"
#include "store/db/statement.h"

enum { YU = 7, FENG = 8 };
#define HEADER                "event|contract|name|amount|file\n"
#define CSV_HEADER            "\"event\",\"contract\",\"name\",\"amount\",\"file\"\n"
#define CSV_ROW(name, amount) "\"E2\",\"L2\",\"" name "\",\"" amount "\",\"\"\n"

static int set_up(void **state)
{
    struct bank_fixture *f = malloc(sizeof *f);
    fixture_init(f);
    assert_ok(folder_make(fixture_path(f, "handed-in"), 0700));
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    fixture_fini(*state);
    free(*state);
    return 0;
}

static const char *root_folder(struct bank_fixture *f)
{
    return fixture_path(f, "handed-in");
}

static enum gz_err send_file(struct bank_fixture *f, int64_t who, const char *folder,
                             enum batch_upload_file_type part, const char *name, const char *text)
{
    DEFER(batch_upload_file_close) struct batch_upload_file file;
    TRY(batch_upload_file_open(root_folder(f), who, folder, part, 1, bytes_str(name), &file));
    for (const char *c = text; *c != 0; c++)
        TRY(batch_upload_file_append(&file, (struct bytes){(const uint8_t *)c, 1}));
    return batch_upload_file_finish(&file);
}

static enum gz_err send_bytes(struct bank_fixture *f, const char *folder, struct bytes content)
{
    DEFER(batch_upload_file_close) struct batch_upload_file file;
    TRY(batch_upload_file_open(root_folder(f), YU, folder, UPLOAD_BATCH_FILE, 1, (struct bytes){0},
                               &file));
    TRY(batch_upload_file_append(&file, content));
    return batch_upload_file_finish(&file);
}

static int count_entries(const char *path)
{
    int            n = 0;
    struct dirent *e;
    DIR           *d = opendir(path);
    assert_non_null(d);
    while ((e = readdir(d)) != NULL) n += e->d_name[0] != '.';
    closedir(d);
    return n;
}

static void expect_folders(struct bank_fixture *f, int n)
{
    assert_int_equal(count_entries(root_folder(f)), n);
}

/* Hands the folder's one batch file in and reads it. */
static void take_delivery(struct bank_fixture *f, const char *folder, const char *name,
                          int64_t mends, struct delivery *out)
{
    struct delivery d = {.file = 1, .mends = mends};
    snprintf(d.name, sizeof d.name, "%s", name);
    snprintf(d.person, sizeof d.person, "于雅静");
    assert_ok(batch_upload_queue_for_import(f->db, root_folder(f), YU, folder, &d, 1));
    assert_ok(batch_upload_import_next_file(&f->bank, f->db, root_folder(f)));
    assert_int_equal(batch_upload_import_next_file(&f->bank, f->db, root_folder(f)), GZ_MISSING);
    assert_ok(batch_file_delivery_get(f->db, d.id, out));
}

static void expect_delivery(const struct delivery *d, enum delivery_state state, uint64_t accepted,
                            uint64_t repeated, uint64_t refused)
{
    if (d->state != state) fail_msg("state %d: %s", d->state, d->reason);
    assert_int_equal(d->batch.accepted, accepted);
    assert_int_equal(d->batch.repeated, repeated);
    assert_int_equal(d->batch.refused, refused);
}

static void what_is_refused_is_mended(void **state)
{
    struct bank_fixture       *f = *state;
    DEFER(json_unref) json_t  *report = NULL;
    DEFER(buf_fini) struct buf file = {0}, csv = {0};
    char                       folder[DELIVERY_FOLDER_MAX + 1];
    struct delivery            first, second;
    int64_t                    until_ms;
    assert_ok(batch_upload_create_folder(root_folder(f), YU, folder));
    assert_ok(send_file(f, YU, folder, UPLOAD_ORIGINAL_FILE, "合同 1.pdf", "%PDF-1.4\n%%EOF\n"));
    assert_ok(send_file(f, YU, folder, UPLOAD_BATCH_FILE, "",
                        HEADER "E1|L1|甲|1.00|合同 1.pdf\nE2|L2|=乙|1|\nE3|L3|丙|2.00|\n"));
    take_delivery(f, folder, "contract_1.txt", 0, &first);
    expect_delivery(&first, DELIVERY_READ, 2, 0, 1);
    expect_folders(f, 0);

    assert_ok(batch_report_read(&f->bank, f->db, first.id, &until_ms, &report));
    const json_t *row = json_array_get(json_object_get(report, "rows"), 0);
    const json_t *defects = json_object_get(row, "defects");
    assert_int_equal(json_integer_value(json_object_get(row, "line")), 3);
    assert_string_equal(json_string_value(json_array_get(json_object_get(row, "cells"), 2)), "=乙");
    assert_int_equal(json_array_size(defects), 2);
    assert_int_equal(json_integer_value(json_object_get(json_array_get(defects, 0), "cell")), 2);
    assert_ok(batch_report_rejected_workbook(&f->bank, f->db, first.id, &file));
    const struct mapping               mapping = {.event_header = BYTES_LIT("event")};
    const struct workbook_read_options wish = {.mapping = &mapping,
                                               .omitted_column = BYTES_LIT(REPORT_NOTE)};
    enum cell_defect                   what;
    assert_ok(workbook_read(buf_bytes(&file), &wish, &csv, &what));
    assert_true(bytes_eq(buf_bytes(&csv), BYTES_LIT(CSV_HEADER CSV_ROW("=乙", "1") "\n")));

    /* As it was given it is refused again, and then mended. */
    assert_ok(batch_upload_create_folder(root_folder(f), YU, folder));
    assert_ok(send_bytes(f, folder, buf_bytes(&file)));
    take_delivery(f, folder, "改好的.xlsx", first.id, &second); /* a name that no mapping has */
    expect_delivery(&second, DELIVERY_READ, 0, 0, 1);
    assert_ok(batch_upload_create_folder(root_folder(f), YU, folder));
    assert_ok(send_file(f, YU, folder, UPLOAD_BATCH_FILE, "", HEADER "E2|L2|乙|1.00|\n"));
    take_delivery(f, folder, "改好的.txt", second.id, &second);
    expect_delivery(&second, DELIVERY_READ, 1, 0, 0);
}

/* One row as a workbook. */
static void send_row(struct bank_fixture *f, const char *name, const char *amount, int64_t mends,
                     struct delivery *out)
{
    const char *const          cells[] = {"event", "contract", "name", "amount", "file",
                                          "E1",    "L1",       name,   amount,   ""};
    DEFER(buf_fini) struct buf sheet = {0}, file = {0};
    char                       folder[DELIVERY_FOLDER_MAX + 1];
    assert_ok(workbook_begin_sheet(&sheet, 5));
    for (size_t i = 0; i < COUNT_OF(cells); i++) {
        assert_ok(workbook_add_cell(&sheet, bytes_str(cells[i]), WORKBOOK_PLAIN));
        if (i % 5 == 4) assert_ok(workbook_end_row(&sheet));
    }
    assert_ok(
        workbook_write_xlsx(&sheet, (struct workbook_write_options){.sheet_name = "待改"}, &file));
    assert_ok(batch_upload_create_folder(root_folder(f), YU, folder));
    assert_ok(send_bytes(f, folder, buf_bytes(&file)));
    take_delivery(f, folder, "改好的.xlsx", mends, out);
}

/* A file whose one row has no decimals in its amount. */
static void refuse_row(struct bank_fixture *f, struct delivery *out)
{
    char folder[DELIVERY_FOLDER_MAX + 1];
    assert_ok(batch_upload_create_folder(root_folder(f), YU, folder));
    assert_ok(send_file(f, YU, folder, UPLOAD_BATCH_FILE, "", HEADER "E1|L1|甲|1000|\n"));
    take_delivery(f, folder, "contract_1.txt", 0, out);
}

/* Blanks do no harm then. An amount that nobody has touched may still be the source's, in fen. */
static void what_is_mended_is_as_a_spreadsheet_writes_it(void **state)
{
    struct bank_fixture *f = *state;
    struct delivery      first, second;
    refuse_row(f, &first);
    expect_delivery(&first, DELIVERY_READ, 0, 0, 1);
    send_row(f, " 甲 ", "1000", first.id, &second);
    expect_delivery(&second, DELIVERY_READ, 0, 0, 1);
    send_row(f, " 甲 ", "10.00", first.id, &second);
    expect_delivery(&second, DELIVERY_READ, 1, 0, 0);
}

/* A spreadsheet saves texts too, with commas whatever the first file had; the column that says what
 * to do comes with them. What the file was taken to mean is told. */
static void what_is_mended_may_be_saved_as_a_text(void **state)
{
    struct bank_fixture      *f = *state;
    DEFER(json_unref) json_t *report = NULL;
    struct delivery           first, second;
    int64_t                   until_ms;
    char                      folder[DELIVERY_FOLDER_MAX + 1];
    refuse_row(f, &first);
    assert_ok(batch_upload_create_folder(root_folder(f), YU, folder));
    assert_ok(send_file(f, YU, folder, UPLOAD_BATCH_FILE, "",
                        "event,contract,name,amount（万元）,file," REPORT_NOTE
                        "\r\nE1,L1,甲,0.1,,\"amount：请改\"\r\n"));
    take_delivery(f, folder, "改好的.csv", first.id, &second);
    expect_delivery(&second, DELIVERY_READ, 1, 0, 0);
    assert_ok(batch_report_read(&f->bank, f->db, second.id, &until_ms, &report));
    const json_t *reading = json_object_get(report, "read_as");
    const json_t *sum = json_array_get(json_object_get(reading, "sums"), 0);
    assert_string_equal(json_string_value(json_object_get(sum, "sum")), "1000.00");
    assert_string_equal(json_string_value(json_object_get(sum, "unit")), "万元");
    assert_int_equal(json_integer_value(json_object_get(reading, "rows")), 1);
    assert_int_equal(json_array_size(json_object_get(reading, "passed_over")), 1);
}

/* ½½ has the bytes of 陆陆 in GB 18030, but a workbook leaves no doubt. */
static void what_is_mended_has_no_charset_to_guess(void **state)
{
    struct bank_fixture *f = *state;
    struct delivery      first, second;
    refuse_row(f, &first);
    send_row(f, "½½", "10.00", first.id, &second);
    expect_delivery(&second, DELIVERY_READ, 1, 0, 0);
}

static void nothing_is_half_taken_in(void **state)
{
    struct bank_fixture     *f = *state;
    struct batch_upload_file file;
    struct delivery          d = {.name = "contract_1.txt", .file = 1};
    char                     folder[DELIVERY_FOLDER_MAX + 1], path[FIXTURE_PATH];
    assert_ok(batch_upload_create_folder(root_folder(f), YU, folder));
    assert_ok(batch_upload_file_open(root_folder(f), YU, folder, UPLOAD_BATCH_FILE, 1,
                                     (struct bytes){0}, &file));
    assert_ok(batch_upload_file_append(&file, BYTES_LIT(HEADER "E1|L1|甲|1.00|\n")));
    batch_upload_file_close(&file); /* the connection broke */
    assert_ok(path_join(root_folder(f), folder, path, sizeof path));
    assert_int_equal(count_entries(path), 1); /* files */
    assert_int_equal(batch_upload_queue_for_import(f->db, root_folder(f), YU, folder, &d, 1),
                     GZ_MISSING);
    assert_int_equal(batch_upload_import_next_file(&f->bank, f->db, root_folder(f)), GZ_MISSING);

    struct time now = clock_now();
    assert_ok(batch_upload_remove_idle_folders(f->db, root_folder(f), now));
    expect_folders(f, 1);
    now.s += UPLOAD_FOLDER_IDLE_S + 60;
    assert_ok(batch_upload_remove_idle_folders(f->db, root_folder(f), now));
    expect_folders(f, 0);
}

static void forget_deliveries(struct db *db)
{
    DEFER(statement_end) struct statement q = {0};
    assert_ok(db_begin(db));
    assert_ok(statement_write(db, "DELETE FROM delivery", &q));
    assert_ok(statement_run(&q, NULL));
    statement_end(&q);
    assert_ok(db_commit(db));
}

/* The bank's database of this morning stands here by mistake, while a file waits to be read. */
static void an_older_database_leaves_what_waits(void **state)
{
    struct bank_fixture *f = *state;
    struct delivery      d = {.name = "contract_1.txt", .file = 1};
    char                 folder[DELIVERY_FOLDER_MAX + 1];
    struct time          now = clock_now();
    assert_ok(batch_upload_create_folder(root_folder(f), YU, folder));
    assert_ok(send_file(f, YU, folder, UPLOAD_BATCH_FILE, "", HEADER "E1|L1|甲|1.00|\n"));
    assert_ok(batch_upload_queue_for_import(f->db, root_folder(f), YU, folder, &d, 1));
    forget_deliveries(f->db);
    now.s += UPLOAD_FOLDER_IDLE_S + 60;
    assert_ok(batch_upload_remove_idle_folders(f->db, root_folder(f), now));
    expect_folders(f, 1);
    now.s += UPLOAD_RETAIN_DAYS * 24LL * 3600;
    assert_ok(batch_upload_remove_idle_folders(f->db, root_folder(f), now));
    expect_folders(f, 0);
}

static void a_folder_is_its_senders(void **state)
{
    static const char *const others[] = {"", "7-", "7-..", "../x", "8-00"};
    struct bank_fixture     *f = *state;
    char                     folder[DELIVERY_FOLDER_MAX + 1];
    assert_ok(batch_upload_create_folder(root_folder(f), YU, folder));
    assert_int_equal(send_file(f, FENG, folder, UPLOAD_BATCH_FILE, "", HEADER), GZ_MISSING);
    for (size_t i = 0; i < COUNT_OF(others); i++)
        assert_int_equal(send_file(f, YU, others[i], UPLOAD_BATCH_FILE, "", HEADER), GZ_MISSING);
    /* A name is never a path. */
    assert_ok(send_file(f, YU, folder, UPLOAD_ORIGINAL_FILE, "../../x.pdf", "%PDF-1.4\n"));
    expect_folders(f, 1);
}

static void what_waits_outlives_the_bank(void **state)
{
    struct bank_fixture *f = *state;
    struct delivery      d = {.name = "contract_1.txt", .file = 1};
    char                 folder[DELIVERY_FOLDER_MAX + 1];
    assert_ok(batch_upload_create_folder(root_folder(f), YU, folder));
    assert_ok(send_file(f, YU, folder, UPLOAD_BATCH_FILE, "", HEADER "E1|L1|甲|1.00|\n"));
    assert_ok(batch_upload_queue_for_import(f->db, root_folder(f), YU, folder, &d, 1));
    d.state = DELIVERY_RUNNING; /* as a bank that was killed leaves it */
    assert_ok(db_begin(f->db));
    assert_ok(delivery_set(f->db, &d));
    assert_ok(db_commit(f->db));
    fixture_close(f);
    fixture_open(f);
    assert_int_equal(batch_upload_import_next_file(&f->bank, f->db, root_folder(f)), GZ_MISSING);
    assert_ok(db_begin(f->db));
    assert_ok(batch_file_delivery_reset_interrupted(f->db));
    assert_ok(db_commit(f->db));
    assert_ok(batch_upload_import_next_file(&f->bank, f->db, root_folder(f)));
    assert_ok(batch_file_delivery_get(f->db, d.id, &d));
    expect_delivery(&d, DELIVERY_READ, 1, 0, 0);
}

static void other_doors_are_listed_and_reports_end(void **state)
{
    struct bank_fixture      *f = *state;
    DEFER(json_unref) json_t *report = NULL;
    struct fixture_result     r;
    struct delivery           d;
    int64_t                   until_ms;
    fixture_write(f, "batch/contract_1.txt", HEADER "E1|L1|甲|1|\n");
    fixture_write(f, "batch/other_1.txt", HEADER);
    assert_ok(fixture_submit(f, "batch", &r));
    assert_ok(batch_file_delivery_get(f->db, 2, &d));
    assert_int_equal(d.state, DELIVERY_UNREADABLE);
    assert_int_equal(d.door, DOOR_COMMAND);
    assert_true(strlen(d.reason) > 0);
    assert_ok(batch_file_delivery_get(f->db, 1, &d));
    expect_delivery(&d, DELIVERY_READ, 0, 0, 1);
    assert_ok(batch_report_read(&f->bank, f->db, 1, &until_ms, &report));
    clock_shift_s((REPORT_DAYS * 24 + 1) * (int64_t)3600);
    json_t *late = NULL;
    assert_int_equal(batch_report_read(&f->bank, f->db, 1, &until_ms, &late), GZ_MISSING);
    clock_shift_s(0);
    assert_ok(db_begin(f->db));
    assert_ok(delivery_forget_reports(f->db, until_ms));
    assert_ok(db_commit(f->db));
    assert_int_equal(batch_report_read(&f->bank, f->db, 1, &until_ms, &late), GZ_MISSING);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(what_is_refused_is_mended, set_up, tear_down),
        cmocka_unit_test_setup_teardown(what_is_mended_is_as_a_spreadsheet_writes_it, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(what_is_mended_may_be_saved_as_a_text, set_up, tear_down),
        cmocka_unit_test_setup_teardown(what_is_mended_has_no_charset_to_guess, set_up, tear_down),
        cmocka_unit_test_setup_teardown(nothing_is_half_taken_in, set_up, tear_down),
        cmocka_unit_test_setup_teardown(an_older_database_leaves_what_waits, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_folder_is_its_senders, set_up, tear_down),
        cmocka_unit_test_setup_teardown(what_waits_outlives_the_bank, set_up, tear_down),
        cmocka_unit_test_setup_teardown(other_doors_are_listed_and_reports_end, set_up, tear_down),
    };
    RUN_TESTS(tests);
}
