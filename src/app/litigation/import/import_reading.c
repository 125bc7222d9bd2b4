#include "app/litigation/import/import_reading.h"

#include "app/litigation/import/sheet_survey.h"
#include "app/litigation/lists/reassign_suits.h"
#include "app/loan/opened_rows.h"
#include "app/people/known_branches.h"
#include "app/record/intake_closed.h"
#include "base/refusal.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/db/db_bulk.h"

void import_reading_fini(struct import_reading *r)
{
    if (r->state != NULL) r->kind->close(r->state);
    import_file_fini(&r->file);
    sheet_choices_fini(&r->chosen);
    pool_fini(&r->pool);
}

/* --- the sheets ------------------------------------------------------------------------------- */

static const struct sheet_kind *const *list_sheet_kinds(struct memory_pool *pool)
{
    const struct sheet_kind *const end = NULL;
    struct {
        const struct sheet_kind **all;
        size_t                    n;
    } kinds = {0};
    for (const struct import_kind *const *kind = import_kinds; *kind != NULL; kind++)
        for (const struct sheet_kind *const *one = (*kind)->sheet_kinds; *one != NULL; one++)
            POOL_APPEND(pool, kinds, one);
    POOL_APPEND(pool, kinds, &end);
    return kinds.all;
}

enum gz_err import_reading_begin(struct import_reading *r, struct buf *why)
{
    struct {
        struct import_upload *all;
        size_t                n;
    } files = {0};
    struct sheet_source source = {.kinds = list_sheet_kinds(&r->pool),
                                  .choices = &r->chosen,
                                  .remembered = r->remembered,
                                  .now = clock_now()};
    r->source =
        (struct import_source){r->l, account_build_permission_request(r->scope_of, ACT_SUIT_ENTER),
                               source.now, .pool = &r->pool};
    POOL_EACH(file, r->bundle->files) {
        const struct import_upload sheet = {bytes_str(file->name), file->content};
        if (file->role == BUNDLED_SHEET) POOL_APPEND(&r->pool, files, &sheet);
        if (file->role == BUNDLED_MAPPING) source.mapping = file->content;
    }
    TRY(pool_check_for_failed_allocation(&r->pool));
    TRY(sheet_choices_decode(r->choices, &r->chosen, why));
    TRY(scan_choice_decode_all(r->choices, &r->pool, &r->source.scan_choices, why));
    TRY(zero_choice_decode_all(r->choices, &r->pool, &r->source.zero_choices, why));
    source.files = files.all;
    source.files_n = files.n;
    return files.n == 0 ? GZ_OK : import_file_read(&source, &r->file, why);
}

static void add_survey_names(struct memory_pool *pool, const json_t *texts,
                             struct survey_names *names)
{
    JSON_EACH(text, texts) {
        const struct survey_name name = {json_string_value(text), json_string_value(text)};
        POOL_APPEND(pool, *names, &name);
    }
}

enum gz_err import_reading_survey(struct import_reading *r, json_t **out)
{
    DEFER(new_officer_candidates_fini) struct new_officer_candidates officers = {0};
    DEFER(known_branches_fini) struct known_branches                 branches = {0};
    struct survey_names                                              names[NAMES_KINDS] = {0};
    if (r->file.sheets.n == 0 || import_bundle_count(r->bundle, BUNDLED_MAPPING) > 0) return GZ_OK;
    DEFER(json_unref) json_t *courts = known_branches_courts(r->l->settings);
    TRY(known_branches_init(&branches, permission_requester_unit(&r->source.permit)));
    TRY(known_branches_read(&branches, r->l->db, r->l->settings));
    TRY(new_officer_candidates_read(r->l->db, r->source.permit.head_branch, &officers));
    const struct account *accounts = (const void *)officers.accounts.p;
    for (size_t i = 0; i < officers.accounts.n / sizeof *accounts; i++) {
        const struct survey_name name = {accounts[i].name, accounts[i].person};
        POOL_APPEND(&r->pool, names[NAMES_OFFICERS], &name);
    }
    add_survey_names(&r->pool, branches.form_options, &names[NAMES_SUB_BRANCHES]);
    add_survey_names(&r->pool, courts, &names[NAMES_COURTS]);
    TRY(pool_check_for_failed_allocation(&r->pool));
    return sheet_survey_encode(&r->file, names, out);
}

/* --- the items -------------------------------------------------------------------------------- */

static bool has_sheet_of_kind(const struct import_file *file, const struct import_kind *kind)
{
    POOL_EACH(sheet, file->sheets)
        for (const struct sheet_kind *const *one = kind->sheet_kinds; *one != NULL; one++)
            if (sheet->kind == *one) return true;
    return false;
}

/* A case is checked against its loan's records, so the loans must be written first. */
static enum gz_err find_kind_of_import(struct import_reading *r, struct buf *why)
{
    const struct import_kind *of_scans = NULL;
    for (const struct import_kind *const *kind = import_kinds; *kind != NULL; kind++) {
        if ((*kind)->takes_scans) of_scans = *kind;
        if (!has_sheet_of_kind(&r->file, *kind)) continue;
        if (r->kind != NULL)
            return refuse(
                why, GZ_MALFORMED,
                "贷款和案件须分两次导入：请先把案件的工作表设为“不导入”，导入贷款后再导入案件");
        r->kind = *kind;
    }
    if (r->kind == NULL && import_bundle_count(r->bundle, BUNDLED_SCAN) > 0) r->kind = of_scans;
    return r->kind != NULL ? GZ_OK
                           : refuse(why, GZ_MALFORMED, "没有要导入的工作表：请选择各工作表的内容");
}

enum gz_err import_reading_open_items(struct import_reading *r, struct buf *why)
{
    struct {
        struct import_scan *all;
        size_t              n;
    } scans = {0};
    if (intake_is_closed())
        return refuse(why, GZ_CONFLICT,
                      SERVICE_ENDED "，不能再导入：已有案件的进展请在案件页面登记");
    TRY(find_kind_of_import(r, why));
    POOL_EACH(file, r->bundle->files) {
        const struct import_scan scan = {
            file->name, file->content,
            r->kind->takes_scans ? NULL : "案件台账不带扫描件：请导入后在案件页面上传",
            .index = (size_t)(file - r->bundle->files.all)};
        if (file->role == BUNDLED_SCAN && file->fault[0] == 0) POOL_APPEND(&r->pool, scans, &scan);
    }
    r->source.sheets = r->file.sheets.all;
    r->source.sheets_n = r->file.sheets.n;
    r->source.scans = scans.all;
    r->source.scans_n = scans.n;
    r->state = pool_alloc(&r->pool, r->kind->state_size);
    TRY(pool_check_for_failed_allocation(&r->pool));
    return r->kind->open(r->state, &r->source, &r->items_n);
}

void checked_item_fini(struct checked_item *c)
{
    if (c->item.plan != NULL && c->kind->release_plan != NULL) c->kind->release_plan(c->item.plan);
    pool_fini(&c->item.pool);
    *c = (struct checked_item){0};
}

static void hash_text_with_end(struct hasher *h, const char *text)
{
    if (text == NULL) text = "";
    hasher_add(h, (struct bytes){(const uint8_t *)text, strlen(text) + 1});
}

/* A conflict is not written, so only the other changes count. */
static void take_fingerprint(struct checked_item *c)
{
    struct hasher h;
    hasher_init(&h, SUITE_GM);
    POOL_EACH(change, c->item.changes) {
        if (change->conflict != NULL) continue;
        hash_text_with_end(&h, change->label);
        hash_text_with_end(&h, change->before);
        hash_text_with_end(&h, change->after);
    }
    const struct hash digest = hasher_end(&h);
    memcpy(c->fingerprint, digest.b, sizeof c->fingerprint);
    c->fingerprint[0] = (uint8_t)c->item.verdict;
}

enum gz_err import_reading_check(struct import_reading *r, size_t index,
                                 enum import_purpose purpose, struct checked_item *out)
{
    KEEP_OPENED_ROWS;
    DEFER(db_forget_reads) struct db *keeps_reads = db_keep_reads(r->l->db);
    const enum gz_err                 e = r->kind->check(r->state, index, purpose, &out->item);
    out->kind = out->item.handed_to != NULL ? out->item.handed_to : r->kind;
    TRY(e);
    POOL_EACH(place, out->item.rows)
        if (place->row->is_wrong) out->item.verdict = IMPORT_WRONG;
    take_fingerprint(out);
    TRY(pool_check_for_failed_allocation(&out->item.pool));
    return pool_check_for_failed_allocation(&r->file.pool);
}
