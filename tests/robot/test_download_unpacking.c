/* What a site hands out: names in GBK, names that climb out of the folder, more than there is room
 * for. */
#include "robot/download_unpacking.h"

#include <errno.h>
#include <zip.h>

#include "folder_fixture.h"
#include "host/folder_list.h"
#include "host/json_ref.h"

struct member {
    const char  *name;
    struct bytes content;
};

static void pack(const char *path, const struct member *members, size_t n)
{
    zip_t *z = zip_open(path, ZIP_CREATE | ZIP_TRUNCATE, NULL);
    assert_non_null(z);
    for (size_t i = 0; i < n; i++) {
        zip_source_t *s = zip_source_buffer(z, members[i].content.p, members[i].content.n, 0);
        assert_true(zip_file_add(z, members[i].name, s, ZIP_FL_ENC_CP437) >= 0);
    }
    assert_int_equal(zip_close(z), 0);
}

static enum gz_err take(const char *from, const char *name, json_t **files, const char *said)
{
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err e = download_move_or_unzip(from, name, in_folder("out"), files, &why);
    assert_ok(buf_add_byte(&why, 0));
    assert_string_equal((const char *)why.p, said);
    return e;
}

static const char *of(const json_t *files, size_t i, const char *what)
{
    return json_string_value(json_object_get(json_array_get(files, i), what));
}

static int is_anything(const struct dirent *entry)
{
    return entry->d_name[0] != '.';
}
static int count_files(const char *in)
{
    DEFER(folder_list_fini) struct folder_list all = {0};
    return folder_list_read(in, is_anything, &all) == GZ_OK ? all.n : 0;
}

static void all_members_come_with_their_names(void **)
{
    static const struct member members[] = {
        {"\xd6\xa4\xbc\xfe/1.jpg", BYTES_LIT("one")}, /* 证件, in GBK */
        {"../../etc/2.pdf", BYTES_LIT("two")},
        {"/3", BYTES_LIT("")},
        {"a/", BYTES_LIT("")},
        {"x.\xd6\xa4\xbc\xfe\xd6\xa4", BYTES_LIT("four")},
    };
    DEFER(json_unref) json_t *files = NULL;
    pack(in_folder("p.zip"), members, COUNT_OF(members));
    assert_ok(take(in_folder("p.zip"), "p.zip", &files, ""));
    assert_int_equal(json_array_size(files), 4);
    assert_string_equal(of(files, 0, "名称"), "证件/1.jpg");
    assert_string_equal(of(files, 1, "名称"), "../../etc/2.pdf"); /* what it was called, no path */
    for (size_t i = 0; i < 4; i++) {
        const char *path = of(files, i, "路径");
        assert_memory_equal(path, in_folder("out/"), strlen(in_folder("out/")));
        assert_null(strchr(path + strlen(in_folder("out/")), '/'));
    }
    assert_true(file_contains(of(files, 1, "路径"), BYTES_LIT("two")));
    assert_string_equal(strrchr(of(files, 1, "路径"), '.'), ".pdf");
    assert_int_equal(count_files(in_folder("out")), 4);
}

static void what_is_no_archive_stays_whole(void **)
{
    static const struct member sheet[] = {{"[Content_Types].xml", BYTES_LIT("<a/>")},
                                          {"xl/workbook.xml", BYTES_LIT("<b/>")}};
    DEFER(json_unref) json_t  *files = NULL;
    DEFER(json_unref) json_t  *sheets = NULL;
    assert_ok(file_create(in_folder("a.pdf"), BYTES_LIT("%PDF-1.7"), 0600));
    assert_ok(take(in_folder("a.pdf"), "合同.pdf", &files, ""));
    assert_string_equal(of(files, 0, "名称"), "合同.pdf");
    assert_false(exists(in_folder("a.pdf")));
    pack(in_folder("s.xlsx"), sheet, 2);
    assert_ok(take(in_folder("s.xlsx"), "s.xlsx", &sheets, ""));
    assert_int_equal(json_array_size(sheets), 1);
}

static void a_message_is_no_scan(void **)
{
    static const char refusal[] = "下载到的是系统的提示，不是文件：请在原系统中打开核实";
    const struct {
        const char  *name, *said;
        struct bytes content;
    } downloads[] = {
        {"合同.PDF", refusal, BYTES_LIT("\r\n<html>影像不存在</html>")},
        {"身份证.jpg", refusal, BYTES_LIT("\xd3\xb0\xcf\xf1")},
        {"全部.zip", refusal, BYTES_LIT("{\"code\":500}")},
        {"合同.pdf", "", BYTES_LIT("\r\n%PDF-1.7")},
        {"身份证.jpg", "", BYTES_LIT("BM6\0\0\0")},
        {"还款.xls", "", BYTES_LIT("<table></table>")},
    };
    for (size_t i = 0; i < COUNT_OF(downloads); i++) {
        DEFER(json_unref) json_t *files = NULL;
        (void)unlink(in_folder("a"));
        assert_ok(file_create(in_folder("a"), downloads[i].content, 0600));
        assert_int_equal(take(in_folder("a"), downloads[i].name, &files, downloads[i].said),
                         *downloads[i].said == 0 ? GZ_OK : GZ_MALFORMED);
    }
}

static void a_damaged_workbook_is_refused(void **)
{
    static const struct member sheet[] = {{"[Content_Types].xml", BYTES_LIT("<a/>")},
                                          {"xl/worksheets/sheet1.xml", BYTES_LIT("5.25")}};
    DEFER(json_unref) json_t  *files = NULL;
    DEFER(buf_fini) struct buf packed = {0};
    pack(in_folder("s.xlsx"), sheet, 2);
    assert_ok(file_read(in_folder("s.xlsx"), 4096, &packed));
    uint8_t *rate = memmem(packed.p, packed.n, "5.25", 4); /* too short to be compressed */
    assert_non_null(rate);
    *rate = '9';
    assert_ok(file_create(in_folder("d.xlsx"), buf_bytes(&packed), 0600));
    assert_err(
        take(in_folder("d.xlsx"), "d.xlsx", &files, "下载的文件已损坏，与它自带的校验和不符"),
        GZ_MALFORMED);
    assert_int_equal(count_files(in_folder("out")), 0);
}

static void a_bomb_leaves_nothing_behind(void **)
{
    static uint8_t            zeros[4 * 1024 * 1024];
    static struct member      members[140]; /* 560 MB in half a megabyte */
    DEFER(json_unref) json_t *files = NULL;
    for (size_t i = 0; i < COUNT_OF(members); i++)
        members[i] = (struct member){NULL, {zeros, sizeof zeros}};
    char names[COUNT_OF(members)][8];
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        (void)snprintf(names[i], sizeof names[i], "%zu", i);
        members[i].name = names[i];
    }
    pack(in_folder("b.zip"), members, COUNT_OF(members));
    assert_err(take(in_folder("b.zip"), "b.zip", &files, "下载的压缩包过大"), GZ_LIMIT);
    assert_null(files);
    assert_int_equal(count_files(in_folder("out")), 0);
}

static void a_damaged_archive_is_refused(void **)
{
    static const struct member one[] = {
        {"1.txt", BYTES_LIT("aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa")}};
    DEFER(json_unref) json_t *files = NULL;
    pack(in_folder("l.zip"), one, 1);
    overwrite(in_folder("l.zip"), 30 + strlen("1.txt") + 1, BYTES_LIT("?")); /* in its content */
    assert_err(take(in_folder("l.zip"), "l.zip", &files, "下载的压缩包无法打开"), GZ_MALFORMED);
    assert_ok(file_create(in_folder("t.zip"), BYTES_LIT("PK\3\4 and no more"), 0600));
    assert_err(take(in_folder("t.zip"), "t.zip", &files, "下载的压缩包无法打开"), GZ_MALFORMED);
    assert_int_equal(count_files(in_folder("out")), 0);
}

static void a_full_disk_is_said(void **)
{
    static const struct member two[] = {{"1.txt", BYTES_LIT("one")}, {"2.txt", BYTES_LIT("two")}};
    DEFER(json_unref) json_t  *files = NULL;
    pack(in_folder("f.zip"), two, 2);
    file_fault_set(FILE_FAULT_WRITE, 1, ENOSPC);
    assert_err(take(in_folder("f.zip"), "f.zip", &files, "下载的文件无法保存，请检查磁盘是否已满"),
               GZ_IO);
    file_fault_set(FILE_FAULT_NONE, 0, 0);
    assert_int_equal(count_files(in_folder("out")), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        FOLDER_TEST(all_members_come_with_their_names),
        FOLDER_TEST(what_is_no_archive_stays_whole),
        FOLDER_TEST(a_message_is_no_scan),
        FOLDER_TEST(a_damaged_workbook_is_refused),
        FOLDER_TEST(a_bomb_leaves_nothing_behind),
        FOLDER_TEST(a_damaged_archive_is_refused),
        FOLDER_TEST(a_full_disk_is_said),
    };
    RUN_TESTS(tests);
}
