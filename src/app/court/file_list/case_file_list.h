/* A suit's file list (卷宗目录): the numbered files that go to the case system, or that a clerk
 * imports there. case_file_list_update.h fills it. LAW 人民法院在线诉讼规则#35 */
#pragma once
#include "app/court/file_list/safe_file_name.h"
#include "app/court/filer_encryption_key.h"
#include "litigation/memory_pool.h"
#include "store/court/case_file_documents.h"

/* The types of the documents that appear only in a case's file list. A document taken from the
 * docket keeps its own type, such as "notice", "ruling" or "judgment". */
#define FILE_SLOT_EVIDENCE     "evidence"
#define FILE_SLOT_RECEIPT      "receipt"
#define FILE_SLOT_REPORT       "report"
#define FILE_SLOT_CERTIFICATES "certificates"

enum { FILE_NOTE_SIZE = 601 };

struct case_file_item {
    struct case_file_item_row row;
    char name[FILE_NAME_SIZE]; /* the file's name, such as 001_民事起诉状.pdf */
    /* Explains the item's state to the clerk; may be "". */
    char note[FILE_NOTE_SIZE];
};
const char *case_file_item_state_name(
    enum case_file_item_state s); /* the API's code, such as "waiting" */
const char *case_file_item_state_label(
    enum case_file_item_state s); /* the Chinese label, such as 待发送 */
/* Whether the file has yet to be sent to the case system, or imported there by hand. */
bool case_file_item_awaits_transfer(const struct case_file_item_row *r);

/* The items of one suit's file list, sorted by number: all[0] is item 1. */
struct case_file_items {
    struct case_file_item *all;
    size_t                 n;
    struct memory_pool     pool;
};
void case_file_items_fini(struct case_file_items *items); /* Frees its contents. Use with DEFER. */
/* Reads the suit's file list, and decrypts the names with the key of `filer`, the suit's filer.
 * *out starts as {0}, and stays empty for a suit without a list. */
enum gz_err case_file_items_read(struct db *db, const struct court_filer *filer, int64_t suit_id,
                                 struct case_file_items *out);

/* Finds the next file to send to the case system: the unsent or refused item that has been due
 * longest. An item is not due while an earlier one of its suit is unsent, or while its suit's file
 * list is out of date. GZ_MISSING: none is due. */
enum gz_err case_file_item_next_to_send(const struct court *c, struct db *db, struct time now,
                                        struct case_file_item *out);
/* Changes the item's state, unless it is already sent or imported. change.note is plain text for
 * the clerk, such as the case system's error, and is cut to fit. Call inside a transaction. */
enum gz_err case_file_item_set_state(const struct court *c, struct db *db,
                                     const struct case_file_item       *item,
                                     struct case_file_item_state_change change);
/* Appends the item to its suit's file list. Its file must already be stored with the suit. Call
 * inside a transaction. */
enum gz_err case_file_item_add(struct db *db, const struct court_filer *filer,
                               const struct case_file_item *item);
