#include "document/recognition/paper_fields.h"

#include <stdlib.h>

#include "base/check_digit.h"
#include "base/text.h"
#include "document/recognition/field_check.h"
#include "document/recognition/labelled_cell.h"
#include "host/json_ref.h"

enum { VALUES_MAX = 64, TAIL_MAX = 360 }; /* bytes behind a word in which its value stands */

/* Pages from..to are one paper. */
struct part {
    struct paper     *paper;
    struct paper_kind rules;
    unsigned          from, to;
    bool              is_other; /* not the one that the file is taken for */
    const char       *beside;   /* another paper on its first page, by its label; NULL: none */
    bool              has_back; /* that is only the back of this card */
    struct excerpt    all;      /* its whole text */
};
static void part_fini(struct part *p)
{
    excerpt_fini(&p->all);
}

/* --- what it is ---------------------------------------------------------------------------------
 */

static unsigned count_words(struct bytes text, const struct yaml_node *words, unsigned *of)
{
    unsigned found = 0;
    *of = 0;
    for (const struct yaml_node *n = words == NULL ? NULL : words->first; n != NULL; n = n->next) {
        found += text.n > 0 && memmem(text.p, text.n, n->text.p, n->text.n) != NULL;
        (*of)++;
    }
    return found;
}

struct title {
    uint8_t text[72]; /* longer ones are none */
    size_t  n;
};

/* 个人借款（抵押）合同（2026年版） → 个人借款合同. Lines from..to; false: it is long, or a
 * sentence. */
static bool title_take(const struct page_text *t, size_t from, size_t to, struct title *out)
{
    bool is_remark = false;
    out->n = 0;
    for (size_t i = from; i < to; i++) {
        const struct bytes line = buf_bytes(&t->lines[i].text);
        for (size_t at = 0, next = 0; at < line.n; at = next) {
            const uint32_t rune = text_next_rune(line, &next);
            const bool     ends = rune == ')' || rune == 0xff09;
            is_remark = rune == '(' || rune == 0xff08 || (is_remark && !ends);
            if (is_remark || ends || rune == ' ' || rune == '/') continue; /* 借款/担保合同 */
            if (text_is_punctuation(rune) || out->n + next - at > sizeof out->text) return false;
            memcpy(out->text + out->n, line.p + at, next - at);
            out->n += next - at;
        }
    }
    return true;
}

/* TITLE_OTHER: it ends as these do, in 合同, and is none of them. */
enum title_match { TITLE_NONE, TITLE_OTHER, TITLE_OURS };

static enum title_match title_compare(const struct page_text *t, size_t from, size_t to,
                                      const struct yaml_node *titles)
{
    enum { ENDING = 6 }; /* two characters */
    struct title     title;
    enum title_match match = TITLE_NONE;
    if (!title_take(t, from, to, &title)) return TITLE_NONE;
    const struct bytes text = {title.text, title.n};
    for (const struct yaml_node *n = titles->first; n != NULL; n = n->next) {
        const size_t ending = n->text.n < ENDING ? 0 : n->text.n - ENDING;
        if (bytes_ends(text, n->text)) return TITLE_OURS;
        if (bytes_ends(text, bytes_slice(n->text, ending, n->text.n))) match = TITLE_OTHER;
    }
    return match;
}

/* The first row, or line in it, that ends as titles do is the title: a page of 保证合同 names
 * 借款合同 further down. */
static bool has_title(const struct page_text *t, const struct yaml_node *titles)
{
    for (size_t i = 0, end = 0; i < t->n; i++) {
        while (end < t->n && t->places[end].row == t->places[i].row) end++;
        const enum title_match row = title_compare(t, i, end, titles);
        const enum title_match line = title_compare(t, i, i + 1, titles);
        if (row == TITLE_OURS || line == TITLE_OURS) return true;
        if (row == TITLE_OTHER || line == TITLE_OTHER) return false;
    }
    return false;
}

/* Each line by itself: joined, two that stand beside one another may make such a word. */
static bool has_strange(const struct page_text *t, const struct yaml_node *words)
{
    unsigned of;
    for (size_t i = 0; i < t->n; i++)
        if (count_words(buf_bytes(&t->lines[i].text), words, &of) > 0) return true;
    return false;
}

/* How many of 100 signs it has; 0: it is another kind. Forms and certificates of many kinds have
 * the same labels. A cover has the title, and little else. */
static unsigned percent_of_signs(const struct page_text *t, struct bytes text,
                                 const struct paper_kind *k)
{
    enum { COVER_SIGNS = 2, HALF = 50 };
    unsigned       of, all;
    const unsigned found = count_words(text, k->signs, &all);
    if (found == 0 || count_words(text, k->needed, &of) < of || has_strange(t, k->strange))
        return 0;
    const unsigned percent = 100 * found / all;
    if (k->titles == NULL) return percent;
    if (!has_title(t, k->titles)) return 0;
    return percent < HALF && found >= COVER_SIGNS ? HALF : percent;
}

static enum gz_err page_kind_find(const struct paper_rules *rules, const struct page_text *t,
                                  enum recognition_kind *best)
{
    DEFER(buf_fini) struct buf text = {0};
    unsigned                   best_percent = 49;
    *best = RECOGNITION_UNKNOWN;
    /* Large letters of one word are often found as several lines: 居民身份 and 证. */
    for (size_t i = 0; i < t->n; i++) TRY(buf_add(&text, buf_bytes(&t->lines[i].text)));
    for (enum recognition_kind k = RECOGNITION_UNKNOWN + 1; k < RECOGNITION_KINDS_N; k++) {
        const struct paper_kind its = paper_kind_of(rules, k);
        const unsigned          percent = percent_of_signs(t, buf_bytes(&text), &its);
        if (percent > best_percent) *best = k, best_percent = percent;
    }
    return GZ_OK;
}

/* The pale labels of a card are the first to be lost on a copy; its number stays. */
static enum gz_err count_id_numbers(const struct page_text *t, struct date today, unsigned *n)
{
    for (size_t i = 0; i < t->n; i++) {
        DEFER(value_fini) struct value found = {0};
        const enum gz_err e = value_find(VALUE_ID_NUMBER, buf_bytes(&t->lines[i].text), &found);
        if (e != GZ_MISSING) TRY(e);
        *n += e == GZ_OK && check_digit_passes(id_number_check(buf_bytes(&found.text), today));
    }
    return GZ_OK;
}

/* Certificates are often copied together on one sheet: a licence and a card, both sides, the cards
 * of husband and wife. */
static enum gz_err part_find_beside(const struct paper_rules *rules, enum recognition_kind own,
                                    struct date today, struct part *p)
{
    enum { HALF = 50 };
    DEFER(buf_fini) struct buf text = {0};
    const struct page_text    *t = &p->paper->pages[p->from];
    unsigned                   cards = 0;
    if (!p->rules.is_tight) return GZ_OK;
    for (size_t i = 0; i < t->n; i++) TRY(buf_add(&text, buf_bytes(&t->lines[i].text)));
    for (enum recognition_kind k = RECOGNITION_UNKNOWN + 1; k < RECOGNITION_KINDS_N; k++) {
        struct paper_kind its = paper_kind_of(rules, k);
        its.needed = NULL; /* small beside another paper, a word of it is easily misread */
        if (!its.is_tight || k == own) continue;
        if (percent_of_signs(t, buf_bytes(&text), &its) < HALF) continue;
        p->has_back = p->beside == NULL && own == RECOGNITION_ID_FRONT && k == RECOGNITION_ID_BACK;
        p->beside = recognition_kind_label(k);
    }
    TRY(count_id_numbers(t, today, &cards));
    if (cards <= (own == RECOGNITION_ID_FRONT ? 1 : 0)) return GZ_OK;
    p->beside = recognition_kind_label(RECOGNITION_ID_FRONT);
    p->has_back = false;
    return GZ_OK;
}

/* --- its text -----------------------------------------------------------------------------------
 */

/* 第 1 页 stands between the halves of a sentence that goes on overleaf. */
static bool is_page_number(const struct page_text *t, size_t line)
{
    const struct straight_place *p = &t->places[line];
    const struct bytes           text = buf_bytes(&t->lines[line].text);
    const bool                   is_at_edge =
        p->top > 0.9f * (float)t->height || p->bottom < 0.08f * (float)t->height;
    return is_at_edge && (memmem(text.p, text.n, "页", 3) != NULL || text.n <= 3);
}

static enum gz_err part_read(struct part *p)
{
    p->all.paper = p->paper;
    for (unsigned page = p->from; page < p->to; page++) {
        const struct page_text *t = &p->paper->pages[page];
        for (size_t i = 0; i < t->n; i++)
            if (!is_page_number(t, i)) TRY(excerpt_add(&p->all, page, i, 0, t->lines[i].text.n));
    }
    return GZ_OK;
}

/* "第六条" at the front of a line: its length; 0: the line begins no clause. */
static size_t clause_number(struct bytes line)
{
    enum { NUMBER_MAX = 18 };
    const struct bytes end = bytes_str("条");
    if (!bytes_starts(line, bytes_str("第"))) return 0;
    const uint8_t *at = memmem(line.p, line.n < NUMBER_MAX ? line.n : NUMBER_MAX, end.p, end.n);
    return at == NULL ? 0 : (size_t)(at - line.p) + end.n;
}

/* --- values -------------------------------------------------------------------------------------
 */

/* The choice that stands first; of two that begin at one place the longer. */
static enum gz_err find_choice(const struct yaml_node *choices, struct bytes text, struct value *v)
{
    const struct yaml_node *best = NULL;
    size_t                  best_at = text.n;
    for (const struct yaml_node *n = choices->first; n != NULL; n = n->next) {
        const uint8_t *at = memmem(text.p, text.n, n->text.p, n->text.n);
        if (at == NULL) continue;
        const size_t from = (size_t)(at - text.p);
        if (from > best_at || (from == best_at && best != NULL && n->text.n < best->text.n))
            continue;
        best = n, best_at = from;
    }
    if (best == NULL) return GZ_MISSING;
    v->from = best_at, v->to = best_at + best->text.n;
    return buf_add(&v->text, best->text);
}

/* Where the last line before a place ends that is a heading: 第十条 争议解决. 0: there is none. */
static size_t heading_end(const struct excerpt *e, size_t at)
{
    const struct piece *pieces = (const struct piece *)(const void *)e->pieces.p;
    const size_t        n = e->pieces.n / sizeof *pieces;
    size_t              end = 0;
    for (size_t i = 0; i + 1 < n && pieces[i + 1].begin <= at; i++) {
        const struct bytes line =
            bytes_slice(buf_bytes(&e->text), pieces[i].begin, pieces[i + 1].begin);
        if (clause_number(line) > 0 && memmem(line.p, line.n, "，", 3) == NULL)
            end = pieces[i + 1].begin;
    }
    return end;
}

/* From the stop or heading before a place to the stop behind it. */
static enum gz_err find_sentence(const struct excerpt *e, size_t at, struct value *v)
{
    static const char *const stops[] = {"。", "；"};
    const struct bytes       text = buf_bytes(&e->text);
    size_t                   from = heading_end(e, at), to = text.n;
    for (size_t s = 0; s < COUNT_OF(stops); s++) {
        for (size_t i = 0; i + 3 <= text.n; i++) {
            if (memcmp(text.p + i, stops[s], 3) != 0) continue;
            if (i + 3 <= at && i + 3 > from) from = i + 3;
            if (i >= at && i < to) to = i;
        }
    }
    v->from = from, v->to = to;
    return buf_add(&v->text, bytes_slice(text, from, to));
}

/* A word that we know, such as 连带责任保证, is not misread as another one that we know: where the
 * small network is sure of it, that will do. */
static struct spot spot_take(const struct excerpt *e, size_t from, size_t to, bool is_known_word)
{
    const struct spot s = excerpt_spot(e, from, to);
    if (!is_known_word || s.percent < RECOGNITION_SURE_PERCENT) excerpt_use(e, from, to);
    return s;
}

static enum gz_err value_take(struct paper_value *v, const struct excerpt *e, size_t begin,
                              struct value *found)
{
    v->spot = spot_take(e, begin + found->from, begin + found->to, v->form == VALUE_CHOICE);
    buf_fini(&v->text);
    v->text = found->text;
    found->text = (struct buf){0};
    return GZ_OK;
}

static enum gz_err find_in(const struct paper_field *f, const struct excerpt *e, size_t from,
                           size_t to, struct paper_value *v)
{
    DEFER(value_fini) struct value found = {0};
    const struct bytes             text = bytes_slice(buf_bytes(&e->text), from, to);
    TRY(f->form == VALUE_CHOICE ? find_choice(f->choices, text, &found)
                                : value_find(f->form, text, &found));
    return value_take(v, e, from, &found);
}

/* Beside a label, on the first page that has it. */
static enum gz_err find_labelled(const struct part *p, const struct page_labels *labels,
                                 const struct paper_field *f, struct paper_value *v)
{
    for (unsigned page = p->from; page < p->to; page++) {
        DEFER(excerpt_fini) struct excerpt cell = {.paper = p->paper};
        TRY(labelled_cell_find(&labels[page - p->from], &p->rules, f, &cell));
        if (cell.text.n == 0) continue;
        const enum gz_err e = find_in(f, &cell, 0, cell.text.n, v);
        if (e != GZ_MISSING) return e;
    }
    return GZ_MISSING;
}

/* Behind its words in a sentence. */
static enum gz_err find_written(const struct part *p, const struct paper_field *f,
                                struct paper_value *v)
{
    const struct bytes all = buf_bytes(&p->all.text);
    for (const struct yaml_node *w = f->words == NULL ? NULL : f->words->first; w != NULL;
         w = w->next) {
        for (size_t from = 0; from < all.n;) {
            const uint8_t *at = memmem(all.p + from, all.n - from, w->text.p, w->text.n);
            if (at == NULL) break;
            const size_t begin = (size_t)(at - all.p);
            from = begin + w->text.n;
            if (f->form == VALUE_SENTENCE) {
                DEFER(value_fini) struct value found = {0};
                TRY(find_sentence(&p->all, begin, &found));
                return value_take(v, &p->all, 0, &found);
            }
            size_t to = from + TAIL_MAX < all.n ? from + TAIL_MAX : all.n;
            while (to < all.n && (all.p[to] & 0xc0) == 0x80) to++;
            const enum gz_err e = find_in(f, &p->all, from, to, v);
            if (e != GZ_MISSING) return e;
        }
    }
    return GZ_MISSING;
}

/* Some values are known by their form alone, wherever they stand. */
static enum gz_err find_value(const struct part *p, const struct page_labels *labels,
                              const struct paper_field *f, struct paper_value *v)
{
    const bool  is_known_by_form = f->form == VALUE_ID_NUMBER || f->form == VALUE_CREDIT_CODE;
    enum gz_err e = find_labelled(p, labels, f, v);
    if (e == GZ_MISSING) e = find_written(p, f, v);
    if (e == GZ_MISSING && is_known_by_form && f->is_needed)
        e = find_in(f, &p->all, 0, p->all.text.n, v);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- clauses ------------------------------------------------------------------------------------
 */

/* The clause whose text has this word; of several the first. */
static enum gz_err find_clause_with(const struct part *p, struct bytes word, struct paper_value *v)
{
    const struct piece *pieces = (const struct piece *)(const void *)p->all.pieces.p;
    const size_t        n = p->all.pieces.n / sizeof *pieces;
    const struct bytes  all = buf_bytes(&p->all.text);
    size_t              begin = all.n, size = 0;
    for (size_t i = 0; i < n; i++) {
        const size_t       end = i + 1 < n ? pieces[i + 1].begin : all.n;
        const struct bytes line = bytes_slice(all, pieces[i].begin, end);
        const size_t       number = clause_number(line);
        if (number > 0) begin = pieces[i].begin, size = number;
        /* The word may begin in this line and end in the next. */
        const size_t   reach = end + word.n - 1 < all.n ? end + word.n - 1 : all.n;
        const uint8_t *at = memmem(line.p, reach - pieces[i].begin, word.p, word.n);
        if (begin == all.n || at == NULL) continue;
        v->spot = spot_take(&p->all, begin, begin + size, true);
        return buf_add(&v->text, bytes_slice(all, begin, begin + size));
    }
    return GZ_MISSING;
}

static enum gz_err find_clause(const struct part *p, const struct yaml_node *words,
                               struct paper_value *v)
{
    enum gz_err e = GZ_MISSING;
    for (const struct yaml_node *w = words->first; w != NULL && e == GZ_MISSING; w = w->next)
        e = find_clause_with(p, w->text, v);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- JSON ---------------------------------------------------------------------------------------
 */

static json_t *value_json(const struct paper_value *v)
{
    const struct spot *s = &v->spot;
    json_t *field = json_pack("{s:s%, s:s%, s:i, s:i, s:[i,i,i,i], s:s%}", "name", v->name.p,
                              v->name.n, "text", v->text.n == 0 ? "" : (const char *)v->text.p,
                              v->text.n, "confidence", v->text.n == 0 ? 0 : (int)s->percent, "page",
                              (int)s->page, "box", s->box[0], s->box[1], s->box[2], s->box[3],
                              "check", v->check.n == 0 ? "" : (const char *)v->check.p, v->check.n);
    (void)json_object_set_new(field, "form", json_string(value_form_word(v->form)));
    if (v->settled_by_name) (void)json_object_set_new(field, "settled_by_name", json_true());
    return field;
}

struct values {
    struct paper_value list[VALUES_MAX];
    size_t             n;
};
static void values_fini(struct values *v)
{
    for (size_t i = 0; i < v->n; i++) paper_value_fini(&v->list[i]);
}

struct labels_of_pages {
    struct page_labels *list;
    unsigned            n;
};
static void labels_of_pages_fini(struct labels_of_pages *l)
{
    for (unsigned i = 0; i < l->n; i++) page_labels_fini(&l->list[i]);
    free(l->list);
}

static enum gz_err part_find_values(const struct part *p, struct values *values)
{
    DEFER(labels_of_pages_fini) struct labels_of_pages l = {.n = p->to - p->from};
    l.list = calloc(l.n, sizeof *l.list);
    if (l.list == NULL) return GZ_MEMORY;
    for (unsigned i = 0; i < l.n; i++)
        TRY(page_labels_find(p->paper, p->from + i, &p->rules, &l.list[i]));
    for (const struct yaml_node *n = p->rules.fields->first; n != NULL && values->n < VALUES_MAX;
         n = n->next) {
        const struct paper_field f = paper_field_of(n);
        struct paper_value      *v = &values->list[values->n++];
        *v = (struct paper_value){.name = f.name, .form = f.form, .is_needed = f.is_needed};
        TRY(find_value(p, l.list, &f, v));
    }
    const struct yaml_node *clauses = p->rules.clauses;
    for (const struct yaml_node *n = clauses == NULL ? NULL : clauses->first;
         n != NULL && values->n < VALUES_MAX; n = n->next) {
        struct paper_value *v = &values->list[values->n++];
        *v = (struct paper_value){.name = n->key, .form = VALUE_TEXT};
        TRY(find_clause(p, n, v));
    }
    return GZ_OK;
}

/* What is missing may stand in any line that was read from the picture. */
static void part_use_all(struct part *p)
{
    for (unsigned page = p->from; page < p->to; page++) {
        struct page_text *t = &p->paper->pages[page];
        for (size_t i = 0; i < t->n; i++)
            if (!t->lines[i].is_brought) t->lines[i].is_used = true;
    }
}

/* Fields of another paper have the page on which it begins in their names, so that they are not
 * taken for those of the first. The first of them tells people of it. */
static void field_set_apart(const struct part *p, const struct paper_value *v, bool is_first,
                            json_t *field)
{
    static const char why[] = "文件里不止一份材料，只采用第一份：要用这一份，请分开归档";
    json_object_set_new(
        field, "name",
        json_sprintf("%.*s（第%u页）", (int)v->name.n, (const char *)v->name.p, p->from + 1));
    json_object_del(field, "settled_by_name");
    if (is_first) json_object_set_new(field, "check", json_string(why));
}

/* Any value may be the other paper's. The back of a card has none of the front's labels, but an
 * address may run on into it. */
static enum gz_err part_doubt_values(const struct part *p, struct values *all)
{
    for (size_t i = 0; p->beside != NULL && i < all->n; i++) {
        struct paper_value *v = &all->list[i];
        if (p->has_back && v->form != VALUE_ADDRESS) continue;
        v->settled_by_name = false;
        if (v->check.n > 0) continue;
        TRY(buf_addf(&v->check, "同一页上还有另一份材料（%s），没有读它：请对照图片，或分开扫描",
                     p->beside));
    }
    return GZ_OK;
}

static enum gz_err part_add_fields(struct part *p, struct date today, json_t *fields)
{
    const size_t                     before = json_array_size(fields);
    DEFER(values_fini) struct values all = {.n = 0};
    if (p->rules.fields == NULL) {
        part_use_all(p);
        return GZ_OK;
    }
    TRY(part_read(p));
    TRY(part_find_values(p, &all));
    TRY(paper_values_check(all.list, all.n, today));
    TRY(part_doubt_values(p, &all));
    for (size_t i = 0; i < all.n; i++) {
        const struct paper_value *v = &all.list[i];
        if (v->text.n == 0 && !v->is_needed) continue;
        if (v->text.n == 0) part_use_all(p);
        json_t *field = value_json(v);
        if (p->is_other) field_set_apart(p, v, json_array_size(fields) == before, field);
        json_object_set_new(field, "confidence", json_integer(recognition_field_percent(field)));
        if (json_array_append_new(fields, field) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

/* --- which pages belong together ----------------------------------------------------------------
 */

struct page_role {
    enum recognition_kind kind;
    bool                  begins; /* a paper */
};

/* A page with signs of its own begins a paper; only one with clauses has them on every page. Those
 * without go with the pages before them, but for what lies behind a certificate: that has one page.
 * kind: of all pages, as a person has said; RECOGNITION_UNKNOWN: nobody has. */
static enum gz_err page_roles_find(const struct paper *p, const struct paper_rules *rules,
                                   enum recognition_kind kind, struct page_role *pages)
{
    bool has_signs = false; /* the paper so far */
    for (unsigned i = 0; i < p->pages_n; i++) {
        enum recognition_kind       own;
        const enum recognition_kind before = i == 0 ? RECOGNITION_UNKNOWN : pages[i - 1].kind;
        const struct paper_kind     its = paper_kind_of(rules, before);
        struct page_role           *page = &pages[i];
        TRY(page_kind_find(rules, &p->pages[i], &own));
        page->kind = kind != RECOGNITION_UNKNOWN ? kind : own;
        const bool is_signed = own != RECOGNITION_UNKNOWN && own == page->kind;
        if (!is_signed && has_signs && its.is_tight) page->kind = RECOGNITION_UNKNOWN;
        else if (page->kind == RECOGNITION_UNKNOWN) page->kind = before;
        page->begins =
            i == 0 || page->kind != before || (is_signed && has_signs && its.clauses == NULL);
        has_signs = is_signed || (has_signs && !page->begins);
    }
    return GZ_OK;
}

/* What a file is taken for: its first paper. The sides of one card are one paper, in any order. */
struct file_kind {
    enum recognition_kind kind;
    bool                  has[RECOGNITION_KINDS_N];
};

static bool is_side(enum recognition_kind kind)
{
    return kind == RECOGNITION_ID_FRONT || kind == RECOGNITION_ID_BACK;
}

/* False: this paper is another one. */
static bool file_kind_take(struct file_kind *f, enum recognition_kind kind)
{
    if (kind == RECOGNITION_UNKNOWN) return true;
    const bool is_first = f->kind == RECOGNITION_UNKNOWN;
    const bool is_its = is_first || (is_side(f->kind) && is_side(kind) && !f->has[kind]);
    if (is_first || (is_its && kind == RECOGNITION_ID_FRONT)) f->kind = kind;
    f->has[kind] = true;
    return is_its;
}

static json_t *pages_json(const struct paper *p, const struct page_role *roles)
{
    json_t *pages = json_array();
    for (unsigned i = 0; i < p->pages_n; i++) {
        const struct page_text *t = &p->pages[i];
        (void)json_array_append_new(pages, json_pack("{s:i, s:i, s:i, s:s}", "width", t->width,
                                                     "height", t->height, "turn", (int)t->turn,
                                                     "kind", recognition_kind_word(roles[i].kind)));
    }
    return pages;
}

/* Lines in reading order, a row each. */
static enum gz_err text_write(const struct paper *p, struct buf *out)
{
    for (unsigned page = 0; page < p->pages_n; page++) {
        const struct page_text *t = &p->pages[page];
        for (size_t i = 0; i < t->n; i++) {
            const bool is_in_row = i + 1 < t->n && t->places[i + 1].row == t->places[i].row;
            TRY(buf_add(out, buf_bytes(&t->lines[i].text)));
            TRY(buf_add_byte(out, is_in_row ? ' ' : '\n'));
        }
    }
    return GZ_OK;
}

enum gz_err paper_fields_json(struct paper *p, const struct paper_rules *rules,
                              enum recognition_kind kind, struct date today, json_t **out)
{
    DEFER(json_unref) json_t  *fields = json_array();
    DEFER(buf_fini) struct buf text = {0};
    struct page_role           roles[IMAGE_PAGES_MAX] = {0};
    struct file_kind           file = {0};
    TRY(page_roles_find(p, rules, kind, roles));
    for (unsigned from = 0, to; from < p->pages_n; from = to) {
        DEFER(part_fini) struct part part = {.paper = p, .from = from};
        for (to = from + 1; to < p->pages_n && !roles[to].begins;) to++;
        part.to = to;
        part.rules = paper_kind_of(rules, roles[from].kind);
        part.is_other = !file_kind_take(&file, roles[from].kind);
        TRY(part_find_beside(rules, roles[from].kind, today, &part));
        TRY(part_add_fields(&part, today, fields));
    }
    TRY(text_write(p, &text));
    *out = json_pack("{s:s, s:s, s:O, s:o, s:i, s:s%}", "kind", recognition_kind_word(file.kind),
                     "label", recognition_kind_label(file.kind), "fields", fields, "pages",
                     pages_json(p, roles), "more", (int)p->more, "text",
                     text.n == 0 ? "" : (const char *)text.p, text.n);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
