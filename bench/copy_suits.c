/* `copy_suits CONFIG [DAYS]`, on a bank that stands still: each loan that has one record alone gets
 * a copy of one of the bank's suits, with its filing and tasks, sealed under that loan's own key.
 * To draft and file thousands would take half an hour. The copies serve lists and cannot be sent.
 * With DAYS their dockets are spread over so many days of the past. With `lines` in its place each
 * has a line of its own, which is printed, and waits for its status: whoever hands that in at a
 * court in the bank's name makes it real.
 *
 * `copy_suits CONFIG plans N` instead gives each of the N newest loans a running plan. */
#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/suit/filing_encryption.h"
#include "app/record/loan_text_encryption.h"
#include "base/beijing.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "process/process_store.h"
#include "store/db/sql_query_helpers.h"
#include "store/evidence/matter.h"
#include "store/litigation/progress_of_sending_records_to_court.h"
#include "store/litigation/filing.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/loan_and_suit_list_cache.h"
#include "store/litigation/suit_table.h"

enum { OF_A_BATCH = 100, PLAN_PARTS = 12, PART_FEN = 800000, MONTH_DAYS = 30 };

struct copying {
    struct config *config;
    struct db     *db;
    struct vault  *vaults[SIDES];
    struct bank    bank;
    uint64_t       days;
    bool           has_own_lines;
    int64_t        filing_id; /* of the copy that is being made */
};
static void copying_fini(struct copying *x)
{
    for (size_t i = 0; i < SIDES; i++) vault_close(&x->vaults[i]);
    db_close(&x->db);
    config_free(&x->config);
}

static enum gz_err copy_task(void *ctx, const struct filing_todo *t)
{
    const struct copying *x = ctx;
    struct filing_todo    copy = *t;
    copy.filing_id = x->filing_id;
    return filing_todo_put(x->db, &copy);
}

static void move_dates_back(struct buf *text, int64_t days)
{
    enum { SIZE = DATE_TEXT_SIZE - 1 };
    char        moved[DATE_TEXT_SIZE];
    struct date d;
    for (size_t at = 0; at + SIZE <= text->n; at++)
        if (date_decode((struct bytes){text->p + at, SIZE}, &d) == GZ_OK)
            memcpy(text->p + at, date_encode(date_of_days(date_to_days(d) - days), moved), SIZE);
}

/* Without certificates, which a court would check for each copy. */
static enum gz_err print_own_line(struct filing *f, struct buf *line)
{
    DEFER(json_unref) json_t *own = json_loadb((const char *)line->p, line->n, 0, NULL);
    json_t                   *item;
    size_t                    i;
    json_object_update_new(
        own, json_pack("{s:s, s:[s]}", "reference", f->reference, "subject", f->reference));
    json_array_foreach(json_object_get(own, "evidence"), i, item) {
        json_object_del(item, "certificate");
        json_object_del(item, "records");
    }
    char *text = json_dumps(own, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    line->n = f->status.n = f->receipt.n = f->context.version = 0;
    const enum gz_err e = puts(text) < 0 ? GZ_IO : buf_add_str(line, text);
    free(text);
    return e;
}

/* A court refuses a copy's loan records, and the bank would keep sending them. A real suit's
 * records were delivered when it was filed. */
static enum gz_err mark_records_as_delivered(struct db *db, int64_t filing_id)
{
    const struct progress_of_sending_records_to_court d = {
        .filing_id = filing_id, .delivered_tally_id = INT64_MAX, .delivered_s = clock_now().s};
    return put_progress_of_sending_records_to_court(db, &d);
}

static enum gz_err copy_filing(struct copying *x, struct bytes reference, const struct suit *to)
{
    DEFER(filing_fini) struct filing f = {0};
    const enum gz_err                e = filing_get(x->db, reference, &f);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    const int64_t              original = f.id;
    DEFER(buf_fini) struct buf line = {0};
    TRY(filing_decrypt_data(&x->bank, x->db, &f, &line));
    f.matter_id = to->matter_id;
    f.suit_id = to->id;
    f.due_s = 0;
    (void)snprintf(f.reference, sizeof f.reference, "%s", to->reference);
    (void)snprintf(f.batch, sizeof f.batch, "第 %lld 批", (long long)to->id / OF_A_BATCH + 1);
    f.sealed.n = 0;
    if (x->has_own_lines) TRY(print_own_line(&f, &line));
    TRY(filing_encrypt_data(&x->bank, x->db, &f, buf_bytes(&line)));
    if (x->days > 0) {
        move_dates_back(&f.status, to->id % (int64_t)x->days);
        move_dates_back(&f.receipt, to->id % (int64_t)x->days);
    }
    TRY(filing_add(x->db, &f));
    if (x->has_own_lines) TRY(mark_records_as_delivered(x->db, f.id));
    x->filing_id = f.id;
    return filing_todo_list(x->db, original, copy_task, x);
}

static enum gz_err copy_suit(struct copying *x, int64_t suit_id, int64_t matter_id)
{
    DEFER(suit_fini) struct suit original = {0}, s = {0};
    DEFER(buf_fini) struct buf   text = {0};
    TRY(suit_get_by_id(x->db, suit_id, &original));
    const struct bytes reference = bytes_str(original.reference);
    TRY(loan_text_decrypt(&x->bank, x->db, original.matter_id, reference,
                          buf_bytes(&original.encrypted_draft), &text));
    s = original;
    s.encrypted_draft = (struct buf){0};
    s.matter_id = matter_id;
    (void)snprintf(s.reference, sizeof s.reference, "COPY-%09lld", (long long)matter_id);
    TRY(loan_text_encrypt(&x->bank, x->db, matter_id, bytes_str(s.reference), buf_bytes(&text),
                          &s.encrypted_draft));
    TRY(suit_add(x->db, &s));
    return copy_filing(x, reference, &s);
}

static enum gz_err open_copying(const char *config, struct copying *x, struct buf *why)
{
    TRY(config_read(config, bank_config, bank_config_n, &x->config, why));
    TRY(process_open_database(x->config, &x->db, why));
    TRY(process_open_vaults(x->config, x->db, x->vaults, why));
    x->bank =
        (struct bank){.vault = x->vaults[SIDE_BUSINESS], .identity = x->vaults[SIDE_IDENTITY]};
    return GZ_OK;
}

/* The first instalments are spread over a month. The bank's next look fills in the loan's names. */
static enum gz_err add_plan(struct copying *x, int64_t loan_id)
{
    DEFER(repayment_settlement_fini) struct repayment_settlement s = {0};
    struct settlement_instalment                                 plan[PLAN_PARTS];
    const struct date  today = date_in_beijing(clock_now());
    const struct money sum = money_of_fen((int64_t)PLAN_PARTS * PART_FEN);
    TRY(repayment_settlement_read(&x->bank, x->db, loan_id, &s));
    for (int64_t i = 0; i < PLAN_PARTS; i++) {
        plan[i].on = date_of_days(date_to_days(today) + 2 + loan_id % MONTH_DAYS + i * MONTH_DAYS);
        plan[i].amount = money_of_fen(PART_FEN);
    }
    s.agreed = (struct settlement_offer){1, plan, PLAN_PARTS, sum, sum, today, true, true};
    s.agreed_on = today;
    s.state_machine = (struct loan_settlement){SETTLEMENT_AGREED, clock_now(), s.agreed, s.agreed};
    s.progress = settlement_offer_payment_status(&s.agreed, 0, NULL);
    TRY(repayment_settlement_write(&x->bank, x->db, &s, 0, 0));
    return list_cache_invalidate_loan(x->db, loan_id);
}

/* The audit log records its heads in a matter of its own, which may fall among the loans. */
static bool is_loan(const struct copying *x, int64_t matter_id)
{
    static const char sql[] =
        "SELECT count(*) FROM record WHERE matter_id = ? AND kind = 'loan.contract'";
    int64_t contracts = 0;
    return DB_VALUE(&contracts, x->db, sql, matter_id) == GZ_OK && contracts > 0;
}

static enum gz_err add_plans(const char *config, const char *count, struct buf *why)
{
    DEFER(copying_fini) struct copying x = {0};
    struct matter                      m;
    uint64_t                           n = 0;
    int64_t                            newest = 0;
    TRY(text_to_u64(bytes_str(count), UINT16_MAX, &n));
    TRY(open_copying(config, &x, why));
    DB_BEGIN(x.db);
    while (matter_get_id(x.db, newest + 1, &m) == GZ_OK) newest++;
    for (int64_t id = newest; id > 0 && n > 0; id--) {
        if (!is_loan(&x, id)) continue;
        TRY(add_plan(&x, id));
        n--;
    }
    return db_commit(x.db);
}

static enum gz_err copy_all(const char *config, const char *days, struct buf *why)
{
    DEFER(copying_fini) struct copying x = {0};
    struct matter                      m;
    uint64_t                           originals = 0;
    enum gz_err                        e;
    x.has_own_lines = strcmp(days, "lines") == 0;
    if (!x.has_own_lines) TRY(text_to_u64(bytes_str(days), UINT16_MAX, &x.days));
    TRY(open_copying(config, &x, why));
    TRY(suit_count_by_reference_prefix(x.db, BYTES_LIT("S"), &originals));
    if (originals == 0) return GZ_MISSING;
    DB_BEGIN(x.db);
    for (int64_t id = 1; (e = matter_get_id(x.db, id, &m)) == GZ_OK; id++)
        if (m.last_seq == 1 && is_loan(&x, id)) TRY(copy_suit(&x, id % (int64_t)originals + 1, id));
    return e == GZ_MISSING ? db_commit(x.db) : e;
}

int main(int argc, char **argv)
{
    DEFER(buf_fini) struct buf why = {0};
    enum gz_err                e = GZ_MALFORMED;
    if (argc == 4 && strcmp(argv[2], "plans") == 0) e = add_plans(argv[1], argv[3], &why);
    if (argc == 2 || argc == 3) e = copy_all(argv[1], argc == 3 ? argv[2] : "0", &why);
    if (e != GZ_OK)
        (void)fprintf(stderr, "copy_suits CONFIG [DAYS|lines|plans N]: %s %.*s\n", err_name(e),
                      (int)why.n, why.n == 0 ? "" : (const char *)why.p);
    return e != GZ_OK;
}
