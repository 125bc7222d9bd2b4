#include "app/evidence/enter_record.h"

#include <string.h>

#include "app/loan/loan_reach.h"
#include "app/record/annotation_target.h"
#include "app/record/correction_target.h"
#include "app/record/make_record.h"
#include "app/record/record_value.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "intake/json_item.h"
#include "intake/kind_file.h"
#include "store/evidence/search.h"

static enum gz_err refuse_entry(struct buf *why, enum gz_err e, const char *words)
{
    TRY(buf_add_str(why, words));
    return e;
}

static enum gz_err set_text(json_t *object, const char *name, struct bytes text)
{
    json_t *value = json_stringn(text.n == 0 ? "" : (const char *)text.p, text.n);
    return json_object_set_new(object, name, value) == 0 ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err set_loan(json_t *item, struct bytes source, struct bytes contract_no)
{
    TRY(set_text(item, "source", source));
    TRY(set_text(item, "matter", contract_no));
    return set_text(json_object_get(item, "fields"), "contract_no", contract_no);
}

/* A hand that mistypes the number must begin no loan. */
static enum gz_err place_in_loan(const struct record_entering *x, struct bytes contract_no,
                                 json_t *item)
{
    int64_t loan_id = 0, contract = 0;
    TRY(loan_number_search(x->bank, x->db, (struct bytes){0}, contract_no, &loan_id));
    TRY(search_contract(x->db, loan_id, &contract));
    TRY(loan_admit(x->bank, x->db, x->permit, loan_id));
    return set_loan(item, BYTES_LIT("page"), contract_no);
}

/* Event numbers are each source's own, so it goes under the source of the record that it is of. */
static enum gz_err place_at_record(const struct record_entering *x, struct bytes about,
                                   const char *field, json_t *item)
{
    DEFER(record_fini) struct record target = {0};
    DEFER(wiped_buf_fini) struct buf contract_no = {0};
    struct record_origin             origin;
    TRY(record_get(x->db, about, &target));
    TRY(loan_admit(x->bank, x->db, x->permit, target.matter_id));
    TRY(search_origin(x->db, &target, &origin));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(x->bank->gate);
    TRY(record_value_read(x->bank, x->db, target.id, "contract_no", &contract_no));
    TRY(set_text(json_object_get(item, "fields"), field, bytes_str(origin.number)));
    return set_loan(item, bytes_str(origin.source), buf_bytes(&contract_no));
}

static enum gz_err place_item(const struct record_entering *x, const json_t *entry, json_t *item,
                              struct buf *why)
{
    const char        *kind = json_member_str(entry, "kind");
    const struct bytes about = json_member_bytes(entry, "about");
    enum gz_err        e;
    if (strcmp(kind, CORRECTION_KIND) == 0) e = place_at_record(x, about, "corrects", item);
    else if (strcmp(kind, ANNOTATION_KIND) == 0)
        e = place_at_record(x, about, ANNOTATION_FIELD, item);
    else if (strcmp(kind, "loan.rate") == 0 || strcmp(kind, "loan.status") == 0 ||
             strcmp(kind, "loan.repayment") == 0)
        e = place_in_loan(x, json_member_bytes(entry, "contract_no"), item);
    else return refuse_entry(why, GZ_MALFORMED, "这一类记录不能在网页上补记：请用批量文件");
    if (e != GZ_MISSING) return e;
    return refuse_entry(why, e, "没有这份合同或这条记录，或者它属于别的支行：请核对编号");
}

/* That a person made it, and who, is the program's to say. */
static enum gz_err mark_entered(const struct record_entering *x, json_t *item)
{
    json_t            *fields = json_object_get(item, "fields");
    const struct kind *kind = catalog_kind(x->bank->catalog, json_member_bytes(item, "kind"));
    const char *const  facts[][2] = {{"source_system", "固证网页补记"},
                                     {"gen_mechanism", "人工"},
                                     {"collected_by", x->who->name}};
    char               now[TIME_TEXT_SIZE];
    for (size_t i = 0; kind != NULL && i < COUNT_OF(facts); i++)
        if (kind_find(kind, bytes_str(facts[i][0])) < kind->fields_n)
            TRY(set_text(fields, facts[i][0], bytes_str(facts[i][1])));
    if (json_object_get(fields, "occurred_at") != NULL) return GZ_OK;
    return set_text(fields, "occurred_at", bytes_str(time_encode(x->now, BEIJING_MINUTES, now)));
}

static enum gz_err write_item(const struct record_entering *x, const json_t *entry,
                              struct buf *text, struct buf *why)
{
    const char   *key = json_member_str(entry, "key");
    const json_t *fields = json_object_get(entry, "fields");
    if (key[0] == 0 || !json_is_object(fields))
        return refuse_entry(why, GZ_MALFORMED, "须有 key、kind 和 fields");
    DEFER(json_unref)
    json_t *item = json_pack("{s:s+, s:s, s:o}", "event_number", "PAGE-", key, "kind",
                             json_member_str(entry, "kind"), "fields", json_deep_copy(fields));
    if (item == NULL) return GZ_MEMORY;
    TRY(place_item(x, entry, item, why));
    TRY(mark_entered(x, item));
    const size_t n = json_dumpb(item, NULL, 0, JSON_COMPACT);
    TRY(buf_reserve(text, n));
    text->n = json_dumpb(item, (char *)text->p, n, JSON_COMPACT);
    return GZ_OK;
}

/* "生效日：…；年利率：…" */
static enum gz_err add_defects(const struct kind *kind, const struct intake_defect *list, size_t n,
                               struct buf *out)
{
    for (size_t i = 0; i < n; i++) {
        const size_t at = kind == NULL ? 0 : kind_find(kind, list[i].field);
        if (i > 0) TRY(buf_add_str(out, "；"));
        if (kind != NULL && at < kind->fields_n) {
            TRY(buf_add(out, kind->fields[at].label));
            TRY(buf_add_str(out, "："));
        }
        TRY(buf_add_str(out, list[i].hint));
    }
    return GZ_OK;
}

static enum gz_err record_entry(const struct record_entering *x, const struct intake_item *item,
                                struct intake_answer *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(x->bank->gate);
    DB_BEGIN(x->db);
    TRY(record_make(x->bank, x->db, item, 0, x->now, out));
    return db_commit(x->db);
}

enum gz_err enter_record(const struct record_entering *x, const json_t *entry, json_t **out,
                         struct buf *why)
{
    DEFER(json_item_close) struct json_item_reader *reader = NULL;
    DEFER(wiped_buf_fini) struct buf                text = {0}, notices = {0};
    struct intake_item                              item;
    struct intake_answer                            answer;
    if (!witness_clock_is_trusted(x->bank->clock))
        return refuse_entry(why, GZ_BUSY, "本机的时钟还没有核对过，现在不能登记：请稍后再试");
    TRY(write_item(x, entry, &text, why));
    TRY(json_item_open(x->bank->catalog, &reader));
    TRY(json_item_read(reader, buf_bytes(&text), 0, x->now, NULL, &item));
    TRY(add_defects(item.kind, item.defects, item.defects_n, why));
    if (item.defects_n > 0) return GZ_MALFORMED;
    TRY(record_entry(x, &item, &answer));
    if (answer.result == INTAKE_REFUSED) return refuse_entry(why, GZ_CONFLICT, answer.hint);
    if (answer.result != INTAKE_ACCEPTED)
        return refuse_entry(why, GZ_CONFLICT, "这一条刚才已经登记了，不用再交");
    TRY(add_defects(item.kind, item.notices, item.notices_n, &notices));
    *out = json_pack("{s:s}", "id", answer.record.uuid);
    return *out == NULL ? GZ_MEMORY : set_text(*out, "notices", buf_bytes(&notices));
}
