/* Reads samples in JSON Lines and XML. Each path to a value within a row becomes a column. */
#include <libxml/parser.h>
#include <string.h>

#include "base/refusal.h"
#include "core/json_tree.h"
#include "intake/sample_file_reader.h"
#include "intake/row_reader.h"

/* Concatenates `parent`, `separator` and `name` in the arena. Returns empty if the arena is full.
 */
static struct bytes join_column_path(struct sample *s, struct bytes parent, const char *separator,
                                     struct bytes name)
{
    const size_t mark_n = strlen(separator), n = parent.n + mark_n + name.n;
    uint8_t     *p = arena_alloc(&s->arena, n + 1);
    if (p == NULL) return (struct bytes){0};
    if (parent.n > 0) memcpy(p, parent.p, parent.n);
    memcpy(p + parent.n, separator, mark_n + 1);
    if (name.n > 0) memcpy(p + parent.n + mark_n, name.p, name.n);
    return (struct bytes){p, n};
}

/* Stores a value in the current row, and adds a column if its path is new. */
static void set_sample_cell_by_path(struct sample *s, struct bytes path, struct bytes text)
{
    size_t column = 0;
    while (column < s->columns_n && !bytes_eq(s->headers[column], path)) column++;
    if (column == CATALOG_COLUMNS_MAX || path.n == 0) return;
    if (column == s->columns_n) s->headers[s->columns_n++] = path;
    s->cells[s->rows_n][column] = join_column_path(s, text, "", (struct bytes){0});
}

/* --- reading a sample file in JSON Lines ------------------------------------------------------ */

static void store_json_members_as_cells(struct sample *s, const struct json_node *object,
                                        struct bytes parent_path)
{
    for (const struct json_node *n = object->first; n != NULL; n = n->next) {
        const struct bytes path =
            join_column_path(s, parent_path, parent_path.n == 0 ? "" : "/", n->key);
        if (n->kind == JSON_OBJECT) store_json_members_as_cells(s, n, path);
        else set_sample_cell_by_path(s, path, n->kind == JSON_NULL ? (struct bytes){0} : n->text);
    }
}

enum gz_err sample_parse_json_lines(struct sample *s, struct buf *why)
{
    DEFER(buf_fini) struct buf room = {0};
    struct bytes               rest = buf_bytes(&s->text), line;
    s->format = ROWS_JSON_LINES;
    TRY(buf_reserve(&room, ROW_SIZE_MAX + JSON_TREE_MEMORY));
    while (s->rows_n < SAMPLE_ROWS_MAX && row_take_line(&rest, &line)) {
        const struct json_node *root;
        if (json_tree_read(line, &(struct arena){.p = room.p, .cap = room.cap}, &root) != GZ_OK ||
            root->kind != JSON_OBJECT)
            continue;
        store_json_members_as_cells(s, root, (struct bytes){0});
        s->all_rows_n = ++s->rows_n;
    }
    return s->rows_n > 0 ? GZ_OK : refuse(why, GZ_MALFORMED, cell_defect_hint(CELL_JSON_LAYOUT));
}

/* --- reading a sample file in XML ------------------------------------------------------------- */

static struct bytes name_of_element(const xmlNode *e)
{
    return bytes_str((const char *)e->name);
}

static struct bytes text_of_xml_node(const xmlNode *first)
{
    return first == NULL || first->content == NULL ? (struct bytes){0}
                                                   : bytes_str((const char *)first->content);
}

static size_t count_attributes_and_leaf_elements(xmlNode *e)
{
    size_t n = 0;
    for (const xmlAttr *a = e->properties; a != NULL; a = a->next) n++;
    for (xmlNode *c = xmlFirstElementChild(e); c != NULL; c = xmlNextElementSibling(c))
        n += xmlFirstElementChild(c) == NULL && c->properties == NULL;
    return n;
}

struct xml_row_candidate {
    xmlNode *first_element;
    size_t value_count; /* How many values these sibling elements of the same name hold in total. */
};

/* Finds the XML elements that are the file's data rows. Among all groups of sibling elements with
 * the same name, it picks the group that directly holds the most values. */
static void find_xml_row_elements(xmlNode *parent, struct xml_row_candidate *best)
{
    struct xml_row_candidate run = {0};
    for (xmlNode *e = xmlFirstElementChild(parent); e != NULL; e = xmlNextElementSibling(e)) {
        if (run.first_element == NULL || !xmlStrEqual(run.first_element->name, e->name))
            run = (struct xml_row_candidate){e, 0};
        run.value_count += count_attributes_and_leaf_elements(e);
        if (run.value_count > best->value_count) *best = run;
        find_xml_row_elements(e, best);
    }
}

static struct bytes path_of_element(struct sample *s, const xmlNode *e)
{
    const bool is_root = e->parent->type != XML_ELEMENT_NODE;
    return join_column_path(s, is_root ? (struct bytes){0} : path_of_element(s, e->parent), "/",
                            name_of_element(e));
}

static void store_xml_values_as_cells(struct sample *s, xmlNode *e, struct bytes path)
{
    for (const xmlAttr *a = e->properties; a != NULL; a = a->next)
        set_sample_cell_by_path(
            s,
            join_column_path(s, path, path.n == 0 ? "@" : "/@", bytes_str((const char *)a->name)),
            text_of_xml_node(a->children));
    if (xmlFirstElementChild(e) == NULL)
        set_sample_cell_by_path(s, path, text_of_xml_node(e->children));
    for (xmlNode *c = xmlFirstElementChild(e); c != NULL; c = xmlNextElementSibling(c))
        store_xml_values_as_cells(
            s, c, join_column_path(s, path, path.n == 0 ? "" : "/", name_of_element(c)));
}

static void store_paths_of_non_row_xml_elements(struct sample *s, const xmlNode *node)
{
    for (; node->parent->type == XML_ELEMENT_NODE; node = node->parent)
        for (xmlNode *e = xmlFirstElementChild(node->parent); e != NULL;
             e = xmlNextElementSibling(e))
            if (!xmlStrEqual(e->name, node->name) && s->beside_n < SAMPLE_BESIDE_MAX)
                s->beside[s->beside_n++] = path_of_element(s, e);
}

static void free_xml_document(xmlDoc **d)
{
    xmlFreeDoc(*d);
}

enum gz_err sample_parse_xml(struct sample *s, struct buf *why)
{
    enum {
        HOW = XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING | XML_PARSE_NOCDATA |
              XML_PARSE_IGNORE_ENC
    };
    static const char                doctype[] = "<!DOCTYPE";
    struct xml_row_candidate         rows = {0};
    DEFER(free_xml_document) xmlDoc *d = NULL;
    s->format = ROWS_XML;
    if (memmem(s->text.p, s->text.n, doctype, sizeof doctype - 1) == NULL)
        d = xmlReadMemory((const char *)s->text.p, (int)s->text.n, NULL, "UTF-8", HOW);
    xmlNode *root = d == NULL ? NULL : xmlDocGetRootElement(d);
    if (root != NULL && xmlStrcasecmp(root->name, (const xmlChar *)"html") != 0 &&
        xmlStrcasecmp(root->name, (const xmlChar *)"table") != 0 &&
        !xmlStrEqual(root->name, (const xmlChar *)"Workbook"))
        find_xml_row_elements(root, &rows);
    if (rows.first_element == NULL)
        return refuse(
            why, GZ_MALFORMED,
            "该文件不是每笔一个元素的 XML（不完整、带 DOCTYPE，或是网页）：请重新导出；是表格的，"
            "另存为 .xlsx");
    s->row = path_of_element(s, rows.first_element);
    store_paths_of_non_row_xml_elements(s, rows.first_element);
    for (xmlNode *e = rows.first_element; e != NULL && s->rows_n < SAMPLE_ROWS_MAX;
         e = xmlNextElementSibling(e)) {
        if (!xmlStrEqual(e->name, rows.first_element->name)) continue;
        store_xml_values_as_cells(s, e, (struct bytes){0});
        s->all_rows_n = ++s->rows_n;
    }
    return GZ_OK;
}
