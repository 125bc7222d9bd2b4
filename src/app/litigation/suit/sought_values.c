#include "app/litigation/suit/sought_values.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/ledger_borrower.h"
#include "app/litigation/suit/loan_parties.h"
#include "host/json_path.h"
#include "host/json_type_conversions.h"

/* A field leaves out the members that it does not need. */
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"

struct sought_field {
    const char *field, *label;
    enum mask   mask;
    bool        is_name;
    const char *paths[3]; /* in a party's details; the first that he has counts */
};
static const struct sought_field of_contract[] = {{"borrower.name", "", MASK_NONE, true},
                                                  {"contract_no", "合同号", MASK_NONE},
                                                  {"borrower.phone", "电话", MASK_PHONE},
                                                  {"borrower.id_number", "证件号码", MASK_ID},
                                                  {"borrower.credit_code", "信用代码", MASK_ID}};
static const struct sought_field of_party[] = {
    {"name", "", MASK_NONE, true, {"name", "operator/name"}},
    {"person.name", "法定代表人或经营者", MASK_NONE, true, {"head/name", "operator/name"}},
    {"enterprise.name", "经营实体", MASK_NONE, true},
    {"phone", "电话", MASK_PHONE, false, {"phone"}},
    {"id_number",
     "证件号码",
     MASK_ID,
     false,
     {"id_number", "operator/id_number", "head/id_number"}},
    {"credit_code", "信用代码", MASK_ID, false, {"credit_code"}}};
static const struct sought_field of_note = {"note_no", "借据号", MASK_NONE};

void sought_values_fini(struct sought_values *values)
{
    loan_obligations_fini(&values->parties);
}

static void add_value(const struct sought_field *field, struct sought_value v,
                      struct sought_values *out)
{
    v.label = field->label;
    v.mask = field->mask;
    v.is_name = field->is_name;
    if (v.field == NULL) v.field = field->field;
    if (v.text.n > 0) POOL_APPEND(&out->parties.pool, *out, &v);
}

static void add_field_of_records(const struct loan_facts *f, const char *kind,
                                 const struct sought_field *field, struct sought_values *out)
{
    LOAN_RECORD_EACH(r, f)
        if (record_is_current_and_of_kind(f, r, kind))
            add_value(field,
                      (struct sought_value){loan_field_value(f, r, field->field), .record = r->id},
                      out);
}

/* --- the parties ------------------------------------------------------------------------------ */

static const struct loan_person *find_main_borrower(const struct loan_obligations *o)
{
    POOL_EACH(one, o->obligations)
        if (o->contracts_borrower == NULL && one->ground == GROUND_BORROWER) return one->person;
    return o->contracts_borrower;
}

/* Returns "" for the main borrower. */
static const char *role_of(const struct loan_obligations *o, const struct loan_person *p)
{
    const enum obligation_ground ground = loan_obligations_main_ground(o, p);
    if (p == find_main_borrower(o)) return "";
    if (ground == GROUNDS || loan_obligations_find(o, p, ground)->is_inherited) return "当事人";
    if (ground == GROUND_BORROWER) return "共同借款人";
    POOL_EACH(s, o->securities)
        if (ground == GROUND_PROVIDER && s->state < SECURITY_REPLACED &&
            security_wording_has_owner(bytes_str(s->owners), bytes_str(p->label))) {
            if (s->kind == SECURED_BY_MORTGAGE) return "抵押人";
            if (s->kind == SECURED_BY_PLEDGE) return "出质人";
        }
    return loan_obligations_labels[ground];
}

/* His records supply only what his details have no place for, such as a firm's head's number. */
static void add_field_of_party(const struct loan_facts *f, const struct loan_person *p,
                               const struct sought_field *field, struct sought_values *out)
{
    struct loan_obligations *o = &out->parties;
    struct sought_value      v = {
        .role = bytes_str(role_of(o, p)), .holder = bytes_str(p->name), .record = BYTES_LIT("")};
    char place[64];
    for (size_t i = 0; v.text.n == 0 && i < COUNT_OF(field->paths) && field->paths[i] != NULL; i++)
        v.text = json_string_bytes(json_path_get(p->details, field->paths[i]));
    for (size_t i = f->rows.records_n; v.record.n == 0 && i-- > 0;) {
        const struct voucher_record *r = &f->rows.records[i];
        const struct bytes           recorded = loan_field_value(f, r, field->field);
        if (recorded.n == 0 || (v.text.n > 0 && !bytes_eq(recorded, v.text)) ||
            !loan_obligations_is_record_of(f, r, p))
            continue;
        v.text = recorded;
        v.record = r->id;
    }
    (void)snprintf(place, sizeof place, "%td/%s", p - o->persons.all, field->field);
    if (v.record.n == 0 && v.text.n > 0) v.field = pool_copy_string(&o->pool, bytes_str(place));
    add_value(field, v, out);
}

/* Such a record is another borrower's under the same contract number, which staff must find to
 * sort out. Or its role is none that a suit knows. */
static void add_record_of_nobody(const struct loan_facts *f, const struct voucher_record *r,
                                 struct sought_values *out)
{
    if (!record_is_current_and_of_kind(f, r, "loan.party") ||
        loan_obligations_person_of_record(&out->parties, f, r) != NULL)
        return;
    for (const struct sought_field *field = of_party; field < of_party + COUNT_OF(of_party);
         field++)
        add_value(field,
                  (struct sought_value){loan_field_value(f, r, field->field),
                                        .role = loan_field_value(f, r, "role"),
                                        .holder = loan_field_value(f, r, "name"), .record = r->id},
                  out);
}

static void add_parties(const struct loan_facts *f, struct sought_values *out)
{
    const struct loan_obligations *o = &out->parties;
    for (const struct sought_field *field = of_party; field < of_party + COUNT_OF(of_party);
         field++)
        POOL_EACH(p, o->persons)
            if (!p->is_mistaken) add_field_of_party(f, p, field, out);
    POOL_EACH(s, o->securities)
        if (s->kind == SECURED_BY_GUARANTEE)
            add_value(of_party,
                      (struct sought_value){bytes_str(s->owners), .role = BYTES_LIT("保证人"),
                                            .holder = bytes_str(s->owners)},
                      out);
    LOAN_RECORD_EACH(r, f) add_record_of_nobody(f, r, out);
}

/* --- the loan --------------------------------------------------------------------------------- */

/* An edit that is damaged must not hide the loan, or stop the index. */
static enum gz_err read_parties(const struct bank *bank, struct db *db, const struct loan_facts *f,
                                struct loan_obligations *out)
{
    const enum gz_err e = loan_parties_read(bank, db, f, out);
    if (e == GZ_OK || e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    return suit_compose_obligations(f, NULL, NULL, (struct suit_staff_input){0}, out);
}

enum gz_err sought_values_read(const struct bank *bank, struct db *db, const struct loan_facts *f,
                               struct sought_values *out)
{
    const struct sought_field *borrower = &of_contract[0], *contract_no = &of_contract[1];
    TRY(read_parties(bank, db, f, &out->parties));
    for (size_t i = 0; i < COUNT_OF(of_contract); i++)
        add_field_of_records(f, "loan.contract", &of_contract[i], out);
    add_parties(f, out);
    add_field_of_records(f, "loan.drawdown", &of_note, out);
    LOAN_RECORD_EACH(r, f)
        if (record_is_current_and_of_kind(f, r, LEDGER_KIND))
            add_value(
                borrower,
                (struct sought_value){ledger_borrower_name(f, r, &out->parties), .record = r->id},
                out);
    add_field_of_records(f, LEDGER_KIND, contract_no, out);
    return pool_check_for_failed_allocation(&out->parties.pool);
}

enum gz_err sought_value_describe(const struct sought_value *v, struct buf *out)
{
    if (v->role.n > 0) {
        TRY(buf_add(out, v->role));
        TRY(buf_add(out, v->holder));
        if (v->label[0] == 0) return GZ_OK;
    }
    TRY(buf_add_all(out, v->role.n > 0 ? "，" : "", v->label[0] == 0 ? "借款人" : v->label, " "));
    return mask_add(v->mask, v->text, out);
}
