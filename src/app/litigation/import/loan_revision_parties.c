/* Compares an imported loan's persons with the stored ones. */
#include <string.h>

#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/loan_column.h"
#include "app/litigation/import/loan_revision.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/suit_to_record_field_map.h"
#include "document/imported_record.h"
#include "host/json_path.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/person_identity.h"

#define TEXT(e, field) imported_entry_text(e, field)

/* --- the borrower ----------------------------------------------------------------------------- */

/* A firm's contract also has its head's number, and may have no other. */
static bool is_borrower_of_contract(const struct loan_revision *r, const struct voucher_record *s,
                                    const struct imported_entry *borrower)
{
    const char *code = TEXT(borrower, "credit_code");
    const bool  has_name = loan_revision_has_or_had(r, s, "borrower.name", TEXT(borrower, "name"));
    const bool  has_stored_number = loan_field_value(r->stored, s, "borrower.id_number").n > 0 ||
                                    loan_field_value(r->stored, s, "borrower.credit_code").n > 0;
    if (!has_stored_number || imported_loan_party_number(borrower)[0] == 0) return has_name;
    if (code[0] != 0 && loan_field_value(r->stored, s, "borrower.credit_code").n > 0)
        return loan_revision_has_or_had(r, s, "borrower.credit_code", code);
    const bool is_person = loan_revision_has_or_had(r, s, "borrower.kind", "小微企业主");
    if (code[0] != 0) return has_name && !is_person;
    return loan_revision_has_or_had(r, s, "borrower.id_number", TEXT(borrower, "id_number")) &&
           (is_person || has_name);
}

/* Without a contract, a sheet of cases or a party's record may have named the borrowers. */
static enum gz_err is_among_borrowers(const struct loan_revision  *r,
                                      const struct imported_entry *borrower, bool *out)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    const struct bytes number = bytes_str(imported_loan_party_number(borrower));
    bool               has_borrower = false, is_among = false;
    if (r->stored->rows.records_n > 0)
        TRY(suit_compose_obligations(r->stored, NULL, NULL, (struct suit_staff_input){0}, &o));
    POOL_EACH(one, o.obligations) {
        if (one->ground != GROUND_BORROWER) continue;
        has_borrower = true;
        is_among |= id_numbers_match(bytes_str(one->person->key), number) ||
                    strcmp(one->person->key, TEXT(borrower, "name")) == 0;
    }
    *out = is_among || !has_borrower;
    return GZ_OK;
}

static enum gz_err refuse_other_borrower(const struct loan_revision  *r,
                                         const struct imported_entry *borrower)
{
    const struct voucher_record *s = loan_newest_record_of_kind(r->stored, "loan.contract", 0);
    bool                         is_same = s != NULL && is_borrower_of_contract(r, s, borrower);
    if (s == NULL) TRY(is_among_borrowers(r, borrower, &is_same));
    if (!is_same)
        import_sheet_fault(borrower->place.sheet, borrower->place.row, LOANS_BORROWER_ID,
                           "该合同编号下已有另一名借款人：请核对合同编号；已有记录有误的，请先在"
                           "贷款详情页更正");
    return GZ_OK;
}

/* --- finding a party's record ----------------------------------------------------------------- */

static bool has_role(const struct loan_revision *r, const struct voucher_record *s,
                     const struct imported_entry *e)
{
    if (imported_loan_is_main_role(bytes_str(TEXT(e, "role"))))
        return imported_loan_is_main_role(loan_field_value(r->stored, s, "role"));
    return loan_revision_has_or_had(r, s, "role", TEXT(e, "role"));
}

/* A sheet may repeat a name or a number that staff have corrected since. */
static enum person_match compare_with_record(const struct loan_revision  *r,
                                             const struct voucher_record *s,
                                             struct person_identity       who)
{
    const enum person_match now = person_identity_compare(
        who, (struct person_identity){loan_field_value(r->stored, s, "name"),
                                      loan_field_value(r->stored, s, "id_number"),
                                      loan_field_value(r->stored, s, "credit_code")});
    const enum person_match at_first = person_identity_compare(
        who, (struct person_identity){voucher_recorded(s, BYTES_LIT("name")),
                                      voucher_recorded(s, BYTES_LIT("id_number")),
                                      voucher_recorded(s, BYTES_LIT("credit_code"))});
    return now > at_first ? now : at_first;
}

/* The passes of the search. A looser one sees only what the stricter ones have left. */
enum party_likeness {
    SAME_PERSON_AND_THING,
    SAME_NAME_AND_THING, /* the row corrects the number */
    POSSIBLE_PERSON_AND_THING,
    POSSIBLE_PERSON,
    PARTY_LIKENESSES
};

static bool is_alike(const struct loan_revision *r, const struct voucher_record *s,
                     const struct imported_entry *e, enum party_likeness likeness)
{
    struct person_identity who = {bytes_str(TEXT(e, "name")), bytes_str(TEXT(e, "id_number")),
                                  bytes_str(TEXT(e, "credit_code"))};
    const char            *thing = TEXT(e, "security.object");
    const bool             lacks_thing =
        thing[0] == 0 || loan_field_value(r->stored, s, "security.object").n == 0;
    const bool has_thing = lacks_thing || loan_revision_has_or_had(r, s, "security.object", thing);
    if (!has_role(r, s, e) || (!has_thing && likeness != POSSIBLE_PERSON)) return false;
    if (likeness == SAME_NAME_AND_THING) who = (struct person_identity){.name = who.name};
    const enum person_match match = compare_with_record(r, s, who);
    return likeness < POSSIBLE_PERSON_AND_THING ? match == PERSONS_SAME : match != PERSONS_DIFFER;
}

static const struct voucher_record *match_party(struct loan_revision        *r,
                                                const struct imported_entry *e,
                                                enum party_likeness          likeness)
{
    UNMATCHED_EACH(s, r, "loan.party") {
        if (!is_alike(r, s, e, likeness)) continue;
        loan_revision_match(r, s);
        return s;
    }
    return NULL;
}

/* --- what staff have edited on the suit's page ------------------------------------------------ */

/* The loan's persons and securities, as the records alone give them and as staff have left them. */
struct edited_parties {
    struct loan_obligations recorded, edited;
};

static void edited_parties_fini(struct edited_parties *x)
{
    loan_obligations_fini(&x->recorded);
    loan_obligations_fini(&x->edited);
}

/* Where a suit has a field of a party's record, beside those of party_origins. */
static const struct suit_field_source_in_record further_origins[] = {
    {"guarantee/mode", "guarantee.mode"},  {"guarantee/months", "guarantee.months"},
    {"guarantee/max", "guarantee.max"},    {"guarantee/title", "guarantee.title"},
    {"head/post", "person.post"},          {"type", "enterprise.type"},
    {"ownership", "enterprise.ownership"}, {"guarantee/signed_on", "guarantee.signed_on"}};

/* Returns a defendant's value as a record writes it, or "". */
static const char *text_in_suit(const struct loan_revision *r, const json_t *details,
                                const char *path)
{
    const json_t *value = json_path_get(details, path);
    const char   *text = json_is_string(value) ? json_string_value(value) : "";
    if (json_is_null(value)) return "0"; /* no period of guarantee was agreed */
    if (json_is_integer(value))
        return imported_entry_format(r->item, "%lld", (long long)json_integer_value(value));
    if (strcmp(text, "joint") == 0) return "连带责任保证";
    return strcmp(text, "general") == 0 ? "一般保证" : text;
}

/* Notes a conflict if the cell differs from staff's text. The value is then not written. */
static void hold_back(struct loan_revision *r, const struct imported_entry *e,
                      struct imported_value *v, const char *staffs_text)
{
    if (import_comparison_note(r->item, loan_revision_label(r, e, v->field), v->text,
                               (struct import_value){staffs_text, SET_BY_STAFF}) != VALUE_EQUAL)
        v->use = VALUE_AT_FIRST;
}

static const json_t *details_of(const struct loan_revision *r, const struct loan_obligations *o,
                                const struct voucher_record *s)
{
    POOL_EACH(p, o->persons)
        if (loan_obligations_is_record_of(r->stored, s, p)) return p->details;
    return NULL;
}

static void hold_back_edited_details(struct loan_revision *r, const struct edited_parties *x,
                                     const struct imported_entry *e, const struct voucher_record *s)
{
    const json_t *recorded = details_of(r, &x->recorded, s), *edited = details_of(r, &x->edited, s);
    for (size_t i = 0; edited != NULL && i < PARTY_ORIGINS + COUNT_OF(further_origins); i++) {
        const struct suit_field_source_in_record *o =
            i < PARTY_ORIGINS ? &party_origins[i] : &further_origins[i - PARTY_ORIGINS];
        struct imported_value *v = imported_entry_find(e, o->record_field);
        /* A shop's record has the shop's address, not its owner's. */
        if (v == NULL || v->use != VALUE_STATED || strcmp(o->suit_path, "operator/address") == 0)
            continue;
        const char *now = text_in_suit(r, edited, o->suit_path);
        if (strcmp(text_in_suit(r, recorded, o->suit_path), now) != 0) hold_back(r, e, v, now);
    }
}

/* Staff who describe a thing anew, or strike it out, leave the record's description behind. */
static void hold_back_dropped_security(struct loan_revision *r, const struct edited_parties *x,
                                       const struct imported_entry *e,
                                       const struct voucher_record *s)
{
    const char *thing = loan_revision_text(r, s, "security.object");
    bool        is_dropped = false;
    POOL_EACH(one, x->edited.securities)
        is_dropped |=
            one->state != SECURITY_CLAIMED && thing[0] != 0 && strcmp(one->object, thing) == 0;
    POOL_EACH(v, e->values)
        if (is_dropped && bytes_starts(bytes_str(v->field), BYTES_LIT("security.")))
            hold_back(r, e, v, loan_revision_text(r, s, v->field));
}

static enum gz_err hold_back_what_staff_edited(struct loan_revision               *r,
                                               const struct voucher_record *const *found)
{
    DEFER(edited_parties_fini) struct edited_parties x = {0};
    if (json_array_size(r->edits) == 0) return GZ_OK;
    TRY(suit_compose_obligations(r->stored, NULL, NULL, (struct suit_staff_input){0}, &x.recorded));
    TRY(suit_compose_obligations(r->stored, NULL, NULL,
                                 (struct suit_staff_input){.edits = r->edits}, &x.edited));
    for (size_t i = 0; i < r->loan->parties.n; i++) {
        if (found[i] == NULL) continue;
        hold_back_edited_details(r, &x, r->loan->parties.all[i], found[i]);
        hold_back_dropped_security(r, &x, r->loan->parties.all[i], found[i]);
    }
    return GZ_OK;
}

/* --- all parties ------------------------------------------------------------------------------ */

/* A maximum secures the debts that arise up to a day, so a complaint states both. Either may be
 * stored already; `s` is NULL for a new party. LAW 民法典#420 */
static void refuse_incomplete_maximum(const struct loan_revision *r, const struct imported_entry *e,
                                      const struct voucher_record *s)
{
    const struct imported_value *max = imported_entry_find(e, "security.max"),
                                *day = imported_entry_find(e, "security.fixed_on");
    if ((max == NULL) == (day == NULL)) return;
    const char *lacking = max == NULL ? "security.max" : "security.fixed_on";
    if (s != NULL && loan_field_value(r->stored, s, lacking).n > 0) return;
    const struct import_place at = (max == NULL ? day : max)->place;
    import_sheet_fault(at.sheet, at.row, max == NULL ? LOANS_SECURITY_MAX : LOANS_SECURITY_FIXED,
                       "未填写：最高额担保须有最高债权额和债权确定日，请补填");
}

enum gz_err loan_revision_of_parties(struct loan_revision *r)
{
    const struct imported_entries parties = r->loan->parties;
    if (parties.n == 0) return GZ_OK;
    const struct voucher_record **found = pool_alloc(&r->item->pool, parties.n * sizeof(void *));
    if (found == NULL) return GZ_MEMORY;
    TRY(refuse_other_borrower(r, parties.all[0]));
    for (enum party_likeness likeness = 0; likeness < PARTY_LIKENESSES; likeness++)
        for (size_t i = 0; i < parties.n; i++)
            if (found[i] == NULL) found[i] = match_party(r, parties.all[i], likeness);
    TRY(hold_back_what_staff_edited(r, found));
    for (size_t i = 0; i < parties.n; i++) {
        const struct imported_entry *e = parties.all[i];
        const char                  *thing = TEXT(e, "security.object");
        refuse_incomplete_maximum(r, e, found[i]);
        TRY(found[i] != NULL ? loan_revision_compare(r, e, found[i])
                             : loan_revision_add(r, e, thing[0] != 0 ? thing : TEXT(e, "name")));
    }
    UNMATCHED_EACH(s, r, "loan.party")
        if (voucher_is_imported(s))
            imported_entry_notice(
                r->item, imported_entry_format(
                             r->item, "此前导入的%s%s不在本表中，仍然保留：有误的请在案件页面删除",
                             loan_revision_text(r, s, "role"), loan_revision_text(r, s, "name")));
    return GZ_OK;
}
