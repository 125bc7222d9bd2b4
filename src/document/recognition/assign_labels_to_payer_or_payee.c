#include "document/recognition/assign_labels_to_payer_or_payee.h"

#include <math.h>

#include "document/recognition/substring_search.h"
#include "document/recognition/chinese_variant_characters.h"

enum { BLOCKS_MAX = 16, BLOCK_ROWS_MAX = 8 };

/* Returns the party (payer or payee) whose heading equals the line or begins with the line's text.
 * Returns NULL if no party or more than one matches. */
static const struct yaml_node *find_payer_or_payee_by_heading(
    const struct document_type_rules *kind, struct bytes line)
{
    const struct printed_label *label = find_label_equal_to_line(kind, line);
    if (label != NULL) return label->is_heading ? label->party : NULL;
    const struct yaml_node *party = NULL;
    for (label = kind->labels; label < kind->labels + kind->labels_n && line.n > 0; label++) {
        if (!label->is_heading || match_word_allowing_variants(label->text, 0, line) == 0) continue;
        if (party != NULL && party != label->party) return NULL;
        party = label->party;
    }
    return party;
}

bool line_matches_payer_or_payee_heading(const struct document_type_rules *kind,
                                         const struct yaml_node *party, struct bytes line)
{
    if (line.n == 0) return false;
    for (size_t i = 0; i < kind->labels_n; i++) {
        const struct printed_label *l = &kind->labels[i];
        const size_t end = l->party == party ? match_word_allowing_variants(line, 0, l->text) : 0;
        if (end > 0 && (l->is_combined || offset_after_label_colon(line, end) > 0)) return true;
    }
    return find_payer_or_payee_by_heading(kind, line) == party ||
           text_find_substring(line, party->key) != NULL;
}

/* A column of labels on a bank slip, such as 户名 and 账号, that belong to one party. */
struct payer_or_payee_label_block {
    size_t                        lines[BLOCK_ROWS_MAX], n;
    struct deskewed_line_position place;
    /* The party (payer or payee) that the labels belong to; NULL if not known. */
    const struct yaml_node       *party;
};
struct payer_or_payee_label_blocks {
    struct payer_or_payee_label_block list[BLOCKS_MAX];
    size_t                            n;
};

/* Returns true if the printed label in `line` continues `b`, the column of labels for the payer or
 * for the payee of a bank slip. A column never has the same label twice. */
static bool label_belongs_to_same_party_block(const struct payer_or_payee_label_block *b,
                                              const struct page_ocr_text *t, size_t line,
                                              const struct document_type_rules *kind)
{
    const struct printed_label *label = find_label_equal_to_line(kind, page_text_of_line(t, line));
    const struct deskewed_line_position *p = &t->places[line];
    if (b->n == BLOCK_ROWS_MAX || p->left > b->place.right || p->right < b->place.left ||
        p->top - b->place.bottom > 3 * line_position_height(p))
        return false;
    if (label->party != NULL && b->party != NULL && label->party != b->party) return false;
    for (size_t i = 0; i < b->n; i++)
        if (bytes_eq(find_label_equal_to_line(kind, page_text_of_line(t, b->lines[i]))->bare_label,
                     label->bare_label))
            return false;
    /* A "payer" or "payee" heading between the previous label and this one starts the other party's
     * group of labels. */
    for (size_t i = b->lines[b->n - 1] + 1; i < line; i++)
        if (t->places[i].right > b->place.left + line_position_height(p) &&
            t->places[i].left < p->right &&
            find_payer_or_payee_by_heading(kind, page_text_of_line(t, i)) != NULL)
            return false;
    return true;
}

static void add_label_to_blocks(struct payer_or_payee_label_blocks *all,
                                const struct page_ocr_text *t, size_t line,
                                const struct document_type_rules *kind)
{
    const struct printed_label *label = find_label_equal_to_line(kind, page_text_of_line(t, line));
    const struct deskewed_line_position *p = &t->places[line];
    struct payer_or_payee_label_block   *b = NULL;
    if (label == NULL || !(label->is_under_heading || label->is_combined)) return;
    /* Find the group of payer or payee labels that this label may extend: the lowest group in the
     * same column. */
    for (size_t i = 0; i < all->n; i++)
        if (p->left <= all->list[i].place.right && p->right >= all->list[i].place.left)
            b = &all->list[i];
    if (b == NULL || !label_belongs_to_same_party_block(b, t, line, kind)) {
        if (all->n == BLOCKS_MAX) return;
        b = &all->list[all->n++];
        *b = (struct payer_or_payee_label_block){.place = *p};
    }
    b->lines[b->n++] = line;
    b->place.left = fminf(b->place.left, p->left), b->place.right = fmaxf(b->place.right, p->right);
    b->place.bottom = p->bottom;
    if (label->party != NULL) b->party = label->party;
}

static bool is_at_same_height_as_label_block(const struct payer_or_payee_label_block *b,
                                             const struct deskewed_line_position     *p)
{
    return line_position_middle_y(p) > b->place.top - 0.3f * line_position_height(p) &&
           line_position_middle_y(p) < b->place.bottom + 0.3f * line_position_height(p);
}

/* Returns the distance from a bank slip's "payer" or "payee" heading to the group of labels `b`, or
 * -1 if the heading cannot belong to that group. */
static float heading_distance_to_block(const struct payer_or_payee_label_blocks *all,
                                       const struct payer_or_payee_label_block  *b,
                                       const struct deskewed_line_position      *head)
{
    const float h = line_position_height(head), middle = (head->left + head->right) / 2;
    const bool  is_before = is_at_same_height_as_label_block(b, head) && middle < b->place.left;
    const bool  is_above = line_position_middle_y(head) < b->place.top &&
                           b->place.top - head->bottom < 3 * h && head->right > b->place.left;
    for (const struct payer_or_payee_label_block *o = all->list; o < all->list + all->n; o++) {
        const bool is_level = o->place.top < b->place.bottom && o->place.bottom > b->place.top;
        if (o == b) continue;
        if (is_before && is_level && o->place.left > head->left && o->place.left < b->place.left)
            return -1;
        if (is_above && is_level && o->place.left > b->place.left && head->right > o->place.left)
            return -1;
        if (is_above && is_at_same_height_as_label_block(o, head) && middle < o->place.left &&
            o->place.left - head->right < 3 * h)
            return -1;
    }
    if (is_before) return fmaxf(b->place.left - head->right, 0);
    return is_above ? 2 * h + fabsf(head->left - b->place.left) + b->place.top - head->top : -1;
}

static void find_heading_of_label_block(const struct payer_or_payee_label_blocks *all,
                                        struct payer_or_payee_label_block        *b,
                                        const struct page_ocr_text               *t,
                                        const struct document_type_rules         *kind)
{
    float nearest = b->party != NULL ? 0 : 1e9f;
    for (size_t i = 0; i < t->n; i++) {
        const struct yaml_node *party =
            find_payer_or_payee_by_heading(kind, page_text_of_line(t, i));
        const float far = party == NULL ? -1 : heading_distance_to_block(all, b, &t->places[i]);
        if (far >= 0 && far < nearest) nearest = far, b->party = party;
    }
}

/* If a bank slip has two blocks of labels and two parties, and OCR read only one party's heading,
 * assigns the other party to the other block. */
static void infer_payer_or_payee_by_elimination(struct payer_or_payee_label_blocks *all,
                                                const struct document_type_rules   *kind)
{
    const struct yaml_node            *first = kind->party_headings->first, *second = first->next;
    struct payer_or_payee_label_block *b[BLOCKS_MAX];
    size_t                             n = 0;
    for (size_t i = 0; i < all->n; i++)
        if (all->list[i].n > 1) b[n++] = &all->list[i];
    if (n != 2 || second == NULL || second->next != NULL) return;
    for (int i = 0; i < 2; i++)
        if (b[i]->party == NULL && b[1 - i]->party != NULL)
            b[i]->party = b[1 - i]->party == first ? second : first;
}

static enum gz_err prefix_label_column_with_payer_or_payee(
    const struct payer_or_payee_label_block *b, struct page_ocr_text *d,
    const struct document_type_rules *kind)
{
    for (size_t i = 0; b->party != NULL && i < b->n; i++) {
        DEFER(buf_fini) struct buf text = {0};
        TRY(buf_add(&text, b->party->key));
        TRY(buf_add(&text,
                    find_label_equal_to_line(kind, page_text_of_line(d, b->lines[i]))->bare_label));
        TRY(editable_page_set_line_text(d, b->lines[i], buf_bytes(&text)));
    }
    return GZ_OK;
}

/* Returns true if the OCR line is a bank slip's "payer" or "payee" heading, or part of one,
 * directly left of that party's labels. Such a line is neither a label nor a value. */
static bool is_payer_payee_heading_beside_labels(const struct payer_or_payee_label_blocks *all,
                                                 const struct page_ocr_text *t, size_t line,
                                                 const struct document_type_rules *kind)
{
    const struct deskewed_line_position *p = &t->places[line];
    const struct bytes                   text = page_text_of_line(t, line);
    if (!is_part_of_payer_or_payee_heading(kind, text) &&
        find_payer_or_payee_by_heading(kind, text) == NULL)
        return false;
    const size_t next = find_next_line_in_row(t, line);
    for (const struct payer_or_payee_label_block *b = all->list; b < all->list + all->n; b++) {
        if (next < t->n && t->places[next].right < b->place.left + line_position_height(p) / 2)
            continue;
        const float gap = b->place.left - p->right;
        if (is_at_same_height_as_label_block(b, p) && p->left < b->place.left &&
            gap < 2.5f * line_position_height(p))
            return true;
    }
    return false;
}

/* --- Bank slips on which payer and payee share one column of labels --------------------------- */

static float horizontal_centre_of(const struct deskewed_line_position *p)
{
    return (p->left + p->right) / 2;
}

/* Handles a bank slip with one column of labels and two columns of values: finds the two parties'
 * headings above the values, and stores the headings' line indexes in `heading_lines`. */
static bool find_payer_and_payee_column_headings(const struct payer_or_payee_label_blocks *all,
                                                 const struct page_ocr_text               *t,
                                                 const struct document_type_rules         *kind,
                                                 size_t heading_lines[2])
{
    const struct payer_or_payee_label_block *b = all->list;
    for (size_t i = 0; all->n == 1 && b->n > 1 && i < b->lines[0]; i++) {
        const struct deskewed_line_position *p = &t->places[i];
        const struct yaml_node              *party =
            find_payer_or_payee_by_heading(kind, page_text_of_line(t, i));
        heading_lines[0] = i, heading_lines[1] = find_next_line_in_row(t, i);
        if (party == NULL || heading_lines[1] == t->n || p->left < b->place.right ||
            b->place.top - p->bottom > 3 * line_position_height(p))
            continue;
        const struct yaml_node *other =
            find_payer_or_payee_by_heading(kind, page_text_of_line(t, heading_lines[1]));
        if (other != NULL && other != party) return true;
    }
    return false;
}

/* On a bank slip with one column of values per party, returns the x position of the second party's
 * value in the row of `label`, or -1 if there is none. */
static float find_x_of_second_partys_value(const struct page_ocr_text *t, size_t label,
                                           const size_t heading_lines[2])
{
    const struct deskewed_line_position *row = &t->places[label],
                                        *second = &t->places[heading_lines[1]];
    const float between =
        (horizontal_centre_of(&t->places[heading_lines[0]]) + horizontal_centre_of(second)) / 2;
    float left = -1;
    for (const struct deskewed_line_position *p = t->places; p < t->places + t->n; p++)
        if (fabsf(line_position_middle_y(p) - line_position_middle_y(row)) <
                0.8f * line_position_height(row) &&
            (p->left > between || p->right > second->left) && (left < 0 || p->left < left))
            left = p->left;
    return left;
}

/* On a bank slip with one column of values per party, inserts a label before each value of the
 * second party. */
static enum gz_err insert_labels_before_second_value_column(
    struct page_ocr_text *d, const struct payer_or_payee_label_block *b,
    const size_t heading_lines[2], const struct document_type_rules *kind)
{
    for (size_t i = b->n; i-- > 0;) {
        /* Go from the last row to the first, so that inserted lines do not shift the indexes still
         * to be used. */
        DEFER(buf_fini) struct buf    text = {0};
        const size_t                  line = b->lines[i];
        struct deskewed_line_position place = d->places[line];
        const float                   left = find_x_of_second_partys_value(d, line, heading_lines);
        if (left < 0) continue;
        TRY(buf_add(
            &text,
            find_payer_or_payee_by_heading(kind, page_text_of_line(d, heading_lines[1]))->key));
        TRY(buf_add(&text, find_label_equal_to_line(kind, page_text_of_line(d, line))->bare_label));
        place.right = left, place.left = left - 0.2f * line_position_height(&place);
        TRY(editable_page_insert_line(d, line + 1, buf_bytes(&text), place));
        d->lines[line + 1].rules = d->lines[line].rules;
    }
    return GZ_OK;
}

enum gz_err prefix_labels_with_payer_or_payee(struct page_ocr_text             *draft,
                                              const struct document_type_rules *kind)
{
    struct payer_or_payee_label_blocks all = {.n = 0};
    size_t                             heads[2];
    if (kind->party_headings == NULL) return GZ_OK;
    for (size_t i = 0; i < draft->n; i++) add_label_to_blocks(&all, draft, i, kind);
    if (find_payer_and_payee_column_headings(&all, draft, kind, heads)) {
        all.list[0].party =
            find_payer_or_payee_by_heading(kind, page_text_of_line(draft, heads[0]));
        TRY(prefix_label_column_with_payer_or_payee(all.list, draft, kind));
        return insert_labels_before_second_value_column(draft, all.list, heads, kind);
    }
    for (size_t i = 0; i < all.n; i++) find_heading_of_label_block(&all, &all.list[i], draft, kind);
    infer_payer_or_payee_by_elimination(&all, kind);
    for (size_t i = 0; i < all.n; i++)
        TRY(prefix_label_column_with_payer_or_payee(&all.list[i], draft, kind));
    for (size_t i = draft->n; i-- > 0;)
        if (is_payer_payee_heading_beside_labels(&all, draft, i, kind))
            editable_page_remove_line(draft, i);
    return GZ_OK;
}
