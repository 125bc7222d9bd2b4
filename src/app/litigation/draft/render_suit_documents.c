#include "app/litigation/draft/render_suit_documents.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "document/court_document_pdf.h"
#include "host/memory.h"
#include "litigation/suit_json_reader.h"

struct parsed_suit {
    struct arena                  arena;
    struct suit_document_problems errors;
    struct suit_facts             facts;
    bool                          is_validated;
};

enum gz_err suit_parse(struct bytes json, struct parsed_suit **out)
{
    DEFER(parsed_suit_free) struct parsed_suit *s = calloc(1, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    s->arena = memory_map_arena(suit_json_arena_size(json.n));
    if (s->arena.p == NULL) return GZ_MEMORY;
    s->errors.arena = &s->arena;
    TRY(suit_read_from_json(json, &s->errors, &s->facts));
    *out = s;
    s = NULL;
    return GZ_OK;
}

void parsed_suit_free(struct parsed_suit **s)
{
    if (*s == NULL) return;
    memory_unmap_arena(&(*s)->arena);
    free(*s);
    *s = NULL;
}

const struct suit_facts *parsed_suit_get_facts(const struct parsed_suit *s)
{
    return &s->facts;
}

enum gz_err suit_validation_errors(struct parsed_suit *s, const struct suit_document_problems **out)
{
    if (!s->is_validated) TRY(suit_check_all_rules(&s->facts, &s->errors));
    s->is_validated = true;
    *out = &s->errors;
    return GZ_OK;
}

enum gz_err suit_build_document_content(struct parsed_suit *s, enum court_document_kind kind,
                                        struct paper *out)
{
    struct document_template form;
    struct template_error    fault = {0};
    if (s->facts.derived == NULL) return GZ_MALFORMED;
    const enum gz_err e = document_template_load(kind, s->facts.form, (struct bytes){NULL, 0},
                                                 &s->arena, &form, &fault);
    if (e == GZ_MISSING) return GZ_MALFORMED;
    TRY(e);
    return document_make_for_suit(kind, &form, &s->facts, &s->arena, out, &fault);
}

enum gz_err suit_withdrawal_pdf(struct parsed_suit *s, const struct motion_template_values *w,
                                struct fonts *fonts, struct buf *out)
{
    struct paper p;
    if (s->facts.derived == NULL) return GZ_MALFORMED;
    TRY(motion_document_make("forms/motion-withdrawal", &s->facts, w, &s->arena, &p));
    return court_document_render_pdf(fonts, &p, out);
}

/* --- generating all of a suit's documents ----------------------------------------------------- */

/* Visits each of the accompanying letters as a separate document, because courts want one file for
 * each. */
static enum gz_err for_each_accompanying_letter(struct parsed_suit *s, suit_rows_visitor visit,
                                                void *ctx)
{
    static const char *const names[][2] = {{"送达地址确认书", "service-address"},
                                           {"授权委托书", "authority"},
                                           {"负责人身份证明书", "head"},
                                           {"财产保全申请书", "preservation"},
                                           {"补正说明", "supplement"}};
    struct paper             all;
    TRY(suit_build_document_content(s, PAPER_LETTER, &all));
    for (size_t i = 0; i < all.rows_n; i++) {
        char         name[SUIT_PAPER_NAME_SIZE];
        const char  *word = "letter";
        struct paper one = all;
        for (size_t k = 0; k < COUNT_OF(names); k++)
            if (bytes_eq(all.rows[i].cells[0], bytes_str(names[k][0]))) word = names[k][1];
        const bool is_first = i == 0 || !bytes_eq(all.rows[i].cells[0], all.rows[i - 1].cells[0]);
        if (is_first) (void)snprintf(name, sizeof name, "%s.pdf", word);
        else (void)snprintf(name, sizeof name, "%s-%u.pdf", word, (unsigned)i);
        one.rows = &all.rows[i];
        one.rows_n = 1;
        TRY(visit(ctx, name, &one));
    }
    return GZ_OK;
}

enum gz_err suit_for_each_document_content(struct parsed_suit *s, suit_rows_visitor visit,
                                           void *ctx)
{
    static const struct {
        enum court_document_kind kind;
        const char              *name;
    } papers[] = {{PAPER_COMPLAINT, "complaint.pdf"},
                  {PAPER_ELEMENTS, "elements.pdf"},
                  {PAPER_EVIDENCE, "evidence-list.pdf"},
                  {PAPER_INTEREST, "interest.pdf"}};
    for (size_t i = 0; i < COUNT_OF(papers); i++) {
        struct paper p;
        TRY(suit_build_document_content(s, papers[i].kind, &p));
        TRY(visit(ctx, papers[i].name, &p));
    }
    return for_each_accompanying_letter(s, visit, ctx);
}

struct suit_pdf_rendering_context {
    struct fonts      *fonts;
    suit_paper_visitor visit;
    void              *ctx;
};

static enum gz_err render_pdf_and_call_visitor(void *ctx, const char *name, const struct paper *p)
{
    const struct suit_pdf_rendering_context *x = ctx;
    DEFER(buf_fini) struct buf               pdf = {0};
    TRY(court_document_render_pdf(x->fonts, p, &pdf));
    return x->visit(x->ctx, name, buf_bytes(&pdf));
}

enum gz_err suit_for_each_document_pdf(struct parsed_suit *s, struct fonts *fonts,
                                       suit_paper_visitor visit, void *ctx)
{
    struct suit_pdf_rendering_context x = {fonts, visit, ctx};
    return suit_for_each_document_content(s, render_pdf_and_call_visitor, &x);
}
