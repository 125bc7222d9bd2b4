#include "app/litigation/import/imported_case_parties.h"

#include <string.h>

#include "app/litigation/import/owner_word.h"

#define FAULT(...) imported_case_fault(c, __VA_ARGS__)

enum { NO_PARTY = SIZE_MAX };

/* --- one party -------------------------------------------------------------------------------- */

static void append_party(struct imported_case *c, struct imported_party *p)
{
    p->key = p->of[p->of[PARTY_NUMBER][0] != 0 ? PARTY_NUMBER : PARTY_NAME];
    POOL_APPEND(c->pool, c->parties, p);
}

static bool is_same_party(const struct imported_party *a, const struct imported_party *b)
{
    const char *number = a->of[PARTY_NUMBER];
    return strcmp(a->of[PARTY_NAME], b->of[PARTY_NAME]) == 0 ||
           (number[0] != 0 && strcmp(number, b->of[PARTY_NUMBER]) == 0);
}

/* Faults about a party are noted in the cells of the mention that he takes his place from. */
static void take_place(struct imported_party *known, const struct imported_party *p)
{
    known->row = p->row;
    known->place = p->place;
    known->is_in_party_columns = p->is_in_party_columns;
}

static void add_role(struct imported_case *c, struct imported_party *known,
                     const struct imported_party *p)
{
    if (known->ground == p->ground || p->ground == GROUND_PROVIDER) return;
    if (known->ground == GROUND_PROVIDER) {
        known->ground = p->ground;
        take_place(known, p);
        return;
    }
    FAULT(imported_case_party_cell(p, PARTY_NAME), "此人在另一行是%s：请核对身份",
          loan_obligations_labels[known->ground]);
}

/* A second mention fills the first one's gaps. A wrong number would show a stranger the case, so
 * two that differ are a fault, even if they might be namesakes'. Returns the party's index. */
static size_t merge_party(struct imported_case *c, struct imported_party *p)
{
    size_t at = 0;
    while (at < c->parties.n && !is_same_party(p, &c->parties.all[at])) at++;
    if (at == c->parties.n) {
        append_party(c, p);
        return c->pool->has_failed ? NO_PARTY : at;
    }
    struct imported_party *known = &c->parties.all[at];
    /* A security's own contract may have another address of his. */
    const bool             has_two_roles = known->ground != p->ground;
    add_role(c, known, p);
    if (known->of[PARTY_NUMBER][0] == 0 && p->of[PARTY_NUMBER][0] != 0) {
        known->key = p->of[PARTY_NUMBER];
        if (known->ground == p->ground) take_place(known, p);
    }
    for (enum party_field field = 0; field < PARTY_FIELDS; field++) {
        if (known->of[field][0] == 0) known->of[field] = p->of[field];
        if (p->of[field][0] != 0 && strcmp(p->of[field], known->of[field]) != 0 &&
            !(has_two_roles && field > PARTY_NUMBER))
            FAULT(imported_case_party_cell(p, field), "与此人在%s的不同：请核对",
                  known->row == p->row ? "本行其他列" : "另一行");
    }
    return at;
}

/* Only a guarantor has a guarantee's terms, and a limit of 0 is none. */
static void read_fields(struct imported_party *p, size_t index)
{
    for (enum party_field field = 0; field < PARTY_FIELDS; field++)
        p->of[field] = import_row_value(p->row, imported_case_party_cell(p, field), index);
    if (p->ground != GROUND_GUARANTOR) p->of[PARTY_GUARANTEE] = p->of[PARTY_LIMIT] = "";
    if (p->ground == GROUND_PROVIDER && !p->is_in_party_columns) p->of[PARTY_PHONE] = "";
    if (strcmp(p->of[PARTY_LIMIT], "0.00") == 0) p->of[PARTY_LIMIT] = "";
}

/* --- the columns ------------------------------------------------------------------------------ */

/* Returns the column of the names. */
static size_t check_lengths(struct imported_case *c, const struct imported_party *p)
{
    const size_t names = imported_case_party_column(p, PARTY_NAME);
    imported_case_require_one_each(c, p->row, names, imported_case_party_column(p, PARTY_NUMBER));
    imported_case_require_one_each(c, p->row, names, imported_case_party_column(p, PARTY_ADDRESS));
    for (size_t term = COL_GUARANTEES; term <= COL_GUARANTEE_MAX; term++)
        if (p->ground == GROUND_GUARANTOR && p->row->cells[term].n > 1)
            imported_case_require_one_each(c, p->row, names, term);
    return names;
}

static void decode_debtors(struct imported_case *c, const struct import_row *row,
                           enum obligation_ground ground)
{
    struct imported_party p = {.ground = ground, .row = row};
    const size_t          names = check_lengths(c, &p);
    for (p.place = 1; p.place <= row->cells[names].n; p.place++) {
        read_fields(&p, p.place - 1);
        c->has_party_rows |= c->row_in_hand != NULL;
        if (c->row_in_hand == NULL) append_party(c, &p);
        else (void)merge_party(c, &p);
    }
}

/* Only a role makes somebody a borrower, since a column 被告 also holds guarantors. Returns the
 * party's index if the row calls him a provider. */
static size_t decode_party_columns(struct imported_case *c, const struct import_row *row)
{
    const char           *role = import_row_text(row, COL_PARTY_ROLE);
    const bool            is_borrower = strcmp(role, ROLE_WORD_BORROWER) == 0;
    struct imported_party p = {
        .ground = GROUND_GUARANTOR, .place = 1, .row = row, .is_in_party_columns = true};
    if (role[0] == 0 || row->cells[COL_PARTY].n == 0) return NO_PARTY;
    if (is_borrower || strcmp(role, ROLE_WORD_CO_BORROWER) == 0) p.ground = GROUND_BORROWER;
    if (strcmp(role, ROLE_WORD_PROVIDER) == 0) p.ground = GROUND_PROVIDER;
    read_fields(&p, 0);
    if (p.ground == GROUND_GUARANTOR && strcmp(role, "guarantor") != 0)
        p.of[PARTY_GUARANTEE] = role;
    if (is_borrower && !imported_case_has(c, COL_BORROWERS))
        c->values[COL_BORROWERS] = p.of[PARTY_NAME];
    c->has_party_rows = true;
    const size_t at = merge_party(c, &p);
    return p.ground == GROUND_PROVIDER ? at : NO_PARTY;
}

/* --- securities ------------------------------------------------------------------------------- */

/* A thing that several rows name is one, and belongs to the owners of all of them. */
static void merge_security(struct imported_case *c, const struct imported_security *s)
{
    struct imported_security *known = NULL;
    POOL_EACH(other, c->securities)
        if (other->column == s->column && strcmp(other->object, s->object) == 0) known = other;
    if (known == NULL) {
        POOL_APPEND(c->pool, c->securities,
                    (&(struct imported_security){s->column, .object = s->object}));
        if (c->pool->has_failed) return;
        known = &c->securities.all[c->securities.n - 1];
    }
    for (size_t term = 0; term < SECURITY_TERMS; term++) {
        if (known->terms[term] == NULL || known->terms[term][0] == 0)
            known->terms[term] = s->terms[term];
        if (s->terms[term][0] != 0 && strcmp(s->terms[term], known->terms[term]) != 0)
            FAULT(COL_SECURITY_SIGNED + term, "与该担保物在另一行的不同：请核对");
    }
    POOL_EACH(owner, s->owners) {
        bool is_known = *owner == NO_PARTY;
        POOL_EACH(other, known->owners) is_known |= *other == *owner;
        if (!is_known) POOL_APPEND(c->pool, known->owners, owner);
    }
}

/* 本人 is the only borrower, unless the row is about a party of its own. */
static void name_owner(struct imported_case *c, struct imported_party *p)
{
    const char *word = p->of[PARTY_NAME], *borrower = NULL;
    size_t      borrowers_n = 0;
    if (!owner_word_is_no_name(word)) return;
    POOL_EACH(other, c->parties)
        if (other->ground == GROUND_BORROWER && borrowers_n++ == 0)
            borrower = other->of[PARTY_NAME];
    if (owner_word_means_borrower(word) && borrowers_n == 1 && p->row->cells[COL_PARTY].n == 0)
        p->of[PARTY_NAME] = borrower;
    else FAULT(imported_case_party_cell(p, PARTY_NAME), "无法确定“%s”是谁：请写出全名", word);
}

/* `provider` is the row's own party, who owns its things unless it names others. */
static void decode_securities(struct imported_case *c, const struct import_row *row, size_t things,
                              size_t provider)
{
    struct imported_party p = {
        .ground = GROUND_PROVIDER, .is_pledgor = things == COL_PLEDGED, .row = row};
    struct imported_security s = {.column = things};
    const size_t             names = check_lengths(c, &p);
    for (p.place = 1; p.place <= row->cells[names].n; p.place++) {
        read_fields(&p, p.place - 1);
        name_owner(c, &p);
        const size_t owner = merge_party(c, &p);
        POOL_APPEND(c->pool, s.owners, &owner);
    }
    if (s.owners.n == 0) POOL_APPEND(c->pool, s.owners, &provider);
    if (row->cells[things].n > 1 && s.owners.n > 1)
        FAULT(things, "有多件担保物和多名所有人，无法对应：请复制该行，每行写一件担保物");
    for (size_t term = 0; term < SECURITY_TERMS; term++)
        s.terms[term] = import_row_text(row, COL_SECURITY_SIGNED + term);
    if (strcmp(s.terms[SECURITY_TERM_MAX], "0.00") == 0) s.terms[SECURITY_TERM_MAX] = "";
    POOL_EACH(object, row->cells[things]) {
        s.object = *object;
        if (s.object[0] != 0) merge_security(c, &s);
    }
}

void imported_case_decode_parties(struct imported_case *c, const struct import_row *row)
{
    if (c->row_in_hand == NULL) decode_debtors(c, row, GROUND_BORROWER);
    decode_debtors(c, row, GROUND_GUARANTOR);
    const size_t provider = decode_party_columns(c, row);
    decode_securities(c, row, COL_MORTGAGED, provider);
    decode_securities(c, row, COL_PLEDGED, provider);
}
