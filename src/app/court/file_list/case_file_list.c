#include "app/court/file_list/case_file_list.h"

#include <stdio.h>

#include "app/audit_entry.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/file_name.h"

enum { BINDING_SIZE = 64 };

static const struct {
    const char *name, *label;
} states[] = {[FILE_WAITING] = {"waiting", "待发送"},
              [FILE_SENT] = {"sent", "已发送"},
              [FILE_REFUSED] = {"refused", "办案系统未接收"},
              [FILE_MANUAL] = {"manual", "待人工导入"},
              [FILE_IMPORTED] = {"imported", "已导入"}};

const char *case_file_item_state_name(enum case_file_item_state s)
{
    return states[s].name;
}

const char *case_file_item_state_label(enum case_file_item_state s)
{
    return states[s].label;
}

bool case_file_item_awaits_transfer(const struct case_file_item_row *r)
{
    return !r->is_struck_out && r->state != FILE_SENT && r->state != FILE_IMPORTED;
}

/* --- encrypting the name and note of an entry in a case's file list --------------------------- */

static struct bytes aead_associated_data_of_file_item(const struct case_file_item_row *r,
                                                      char buffer[BINDING_SIZE])
{
    (void)snprintf(buffer, BINDING_SIZE, "file item %lld %d", (long long)r->filed_id, r->number);
    return bytes_str(buffer);
}

static enum gz_err encrypt_item_text(const struct court_filer        *filer,
                                     const struct case_file_item_row *r, const char *text,
                                     struct buf *out)
{
    char buffer[BINDING_SIZE];
    if (text[0] == 0) return buf_reserve(out, 0);
    return vault_seal(&filer->encryption_key, aead_associated_data_of_file_item(r, buffer),
                      bytes_str(text), out);
}

static enum gz_err decrypt_file_list_item(const struct court_filer        *filer,
                                          const struct case_file_item_row *r, struct bytes name,
                                          struct bytes note, struct case_file_item *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    char                             buffer[BINDING_SIZE];
    if (r->state < FILE_WAITING || r->state > FILE_IMPORTED) return GZ_CORRUPT;
    *out = (struct case_file_item){.row = *r};
    TRY(vault_unseal(&filer->encryption_key, aead_associated_data_of_file_item(r, buffer), name,
                     &text));
    audit_copy_text(buf_bytes(&text), out->name, sizeof out->name);
    if (text.n > FILE_NAME_BYTES_MAX) { /* Earlier versions stored such names. */
        const struct bytes old = buf_bytes(&text);
        safe_numbered_file_name(out->row.number, bytes_slice(old, bytes_find(old, '_') + 1, old.n),
                                "", out->name);
    }
    if (note.n == 0) return GZ_OK;
    text.n = 0;
    TRY(vault_unseal(&filer->encryption_key, bytes_str(buffer), note, &text));
    audit_copy_text(buf_bytes(&text), out->note, sizeof out->note);
    return GZ_OK;
}

/* --- reading a suit's file list --------------------------------------------------------------- */

struct case_file_items_reader {
    const struct court_filer *filer;
    struct case_file_items   *out;
};

static enum gz_err decrypt_and_append_file_item(void *ctx, const struct case_file_item_row *r,
                                                struct bytes name, struct bytes note)
{
    const struct case_file_items_reader *x = ctx;
    struct case_file_item                item;
    TRY(decrypt_file_list_item(x->filer, r, name, note, &item));
    POOL_APPEND(&x->out->pool, *x->out, &item);
    return pool_check_for_failed_allocation(&x->out->pool);
}

void case_file_items_fini(struct case_file_items *items)
{
    pool_fini(&items->pool);
}

enum gz_err case_file_items_read(struct db *db, const struct court_filer *filer, int64_t suit_id,
                                 struct case_file_items *out)
{
    return case_file_item_row_each_in_suit(db, suit_id, decrypt_and_append_file_item,
                                           &(struct case_file_items_reader){filer, out});
}

enum gz_err case_file_item_add(struct db *db, const struct court_filer *filer,
                               const struct case_file_item *item)
{
    DEFER(buf_fini) struct buf name = {0};
    TRY(encrypt_item_text(filer, &item->row, item->name, &name));
    return case_file_item_row_add(db, &item->row, buf_bytes(&name));
}

/* --- finding the next file to send to the case system ----------------------------------------- */

struct next_file_to_send_query {
    const struct court    *court;
    struct db             *db;
    struct case_file_item *out;
};

static enum gz_err decode_next_item_to_send(void *ctx, const struct case_file_item_row *r,
                                            struct bytes name, struct bytes note)
{
    const struct next_file_to_send_query      *x = ctx;
    DEFER(court_filer_fini) struct court_filer filer = {0};
    TRY(court_filer_load_by_id(x->court, x->db, r->file.filer_id, &filer));
    return decrypt_file_list_item(&filer, r, name, note, x->out);
}

enum gz_err case_file_item_next_to_send(const struct court *c, struct db *db, struct time now,
                                        struct case_file_item *out)
{
    return case_file_item_visit_next_to_send(db, time_to_ms(now), decode_next_item_to_send,
                                             &(struct next_file_to_send_query){c, db, out});
}

enum gz_err case_file_item_set_state(const struct court *c, struct db *db,
                                     const struct case_file_item       *item,
                                     struct case_file_item_state_change change)
{
    DEFER(court_filer_fini) struct court_filer filer = {0};
    DEFER(buf_fini) struct buf                 sealed = {0};
    char                                       note[FILE_NOTE_SIZE];
    audit_copy_text(bytes_slice(change.note, 0, text_utf8_front(change.note)), note, sizeof note);
    if (note[0] != 0) TRY(court_filer_load_by_id(c, db, item->row.file.filer_id, &filer));
    TRY(encrypt_item_text(&filer, &item->row, note, &sealed));
    change.note = buf_bytes(&sealed);
    return case_file_item_row_set_state(db, item->row.filed_id, item->row.number, &change);
}
