/* OCR for scanned and photographed documents: finds each document's type, its fields and their
 * positions. The models run in this process, in a library that is loaded when the engine is
 * opened. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

/* The document types that OCR can recognise, as X(constant, identifier, Chinese label). The
 * identifiers appear in JSON and commands, so never change or remove one. */
#define RECOGNITION_KINDS(X)                                                                       \
    X(RECOGNITION_UNKNOWN, "unknown", "未识别")                                                    \
    X(RECOGNITION_ID_FRONT, "id_front", "身份证正面")                                              \
    X(RECOGNITION_ID_BACK, "id_back", "身份证背面")                                                \
    X(RECOGNITION_LICENCE, "licence", "营业执照")                                                  \
    X(RECOGNITION_CONTRACT, "contract", "借款合同")                                                \
    X(RECOGNITION_DELIVERY, "delivery", "送达回执")                                                \
    X(RECOGNITION_RECEIPT, "receipt", "银行回单")

enum ocr_document_type {
#define RECOGNITION_KIND_ENUM(name, word, label) name,
    RECOGNITION_KINDS(RECOGNITION_KIND_ENUM)
#undef RECOGNITION_KIND_ENUM
        RECOGNITION_KINDS_N
};
/* Returns the document type's identifier, such as "id_front". */
const char            *ocr_document_type_identifier(enum ocr_document_type kind);
/* Returns the document type's Chinese name. */
const char            *ocr_document_type_chinese_name(enum ocr_document_type kind);
/* Looks up a document type by identifier or label. Returns RECOGNITION_KINDS_N if unknown. */
enum ocr_document_type ocr_document_type_from_name(struct bytes name);

/* The largest file that OCR accepts, and the confidence that a value needs to pass unreviewed. */
enum {
    RECOGNITION_FILE_MAX = 64 * 1024 * 1024, /* The size limit of a file, in bytes. */
    RECOGNITION_SURE_PERCENT = 90,           /* A field with lower confidence needs human review. */
};
#define RECOGNITION_TOO_LARGE "文件过大：不超过 64 MB。请用较低的分辨率重新扫描"
/* The review message for a field whose only problem is low confidence. */
#define RECOGNITION_UNCLEAR "图片模糊，请核对"

struct recognition_engine;
/* Loads the OCR engine from `folder`, where tools/install-recognition.sh put it. If `folder` is "",
 * the engine is sought beside the executable, then under ../share/guzheng. `threads` (at least 1)
 * pages are read in parallel. GZ_MISSING: files are absent. GZ_IO or GZ_MISMATCH: the files do not
 * work. *why receives a message for the user. */
enum gz_err recognition_open(const char *folder, unsigned threads, struct recognition_engine **out,
                             struct buf *why);
/* Checks that the OCR files exist. Models that are marked for tests count as missing, unless
 * GUZHENG_ALLOW_TEST_MODELS is 1. On GZ_MISSING, *why names the cause and the remedy. */
enum gz_err recognition_check_installed(const char *folder, struct buf *why);
/* Frees the engine. No OCR may be running. */
void        recognition_close(struct recognition_engine **r);
/* Replaces the default OCR rules (data/recognition/papers.yaml) with the bank's own. No OCR may be
 * running. On GZ_MALFORMED, *why lists each error with its line number. */
enum gz_err recognition_set_rules(struct recognition_engine *r, struct bytes yaml, struct buf *why);

/* Reads a JPEG, PNG, TIFF, BMP or PDF file. Several threads may share one engine. If `kind` is
 * RECOGNITION_UNKNOWN, it is detected. Returns GZ_MALFORMED for another format or a damaged file,
 * and GZ_LIMIT for an oversized one, usually before decoding. GZ_BUSY, GZ_IO and GZ_MEMORY are
 * temporary and not the file's fault. *why receives a message for the user.
 *
 * *out is {"kind": "id_front", "label": "身份证正面", "text": all lines in reading order,
 *   "fields": [{"name": "姓名", "text": "张三", "confidence": 99, "page": 1,
 *     "box": [x, y, w, h], "check": "", "paper": 1}],
 *   "papers": [{"kind", "label", "page", "box"}], "remarks": [{"text", "page", "box"}],
 *   "pages": [{"width", "height", "turn", "kind"}], "more": the number of unread pages}
 *
 * name: unique, and as in flows/words.yaml. The main document is the first one, including both
 * sides of a card. Fields of other documents have their position appended, as in 地址（第2页） or
 * 地址（第1页第2份）, and go to review. So do an unassigned number (其他号码（第1页）), an unknown
 * document with a card or licence (其他内容（第1页）), and a skewed or watermarked area
 * (未读出的内容（第1页）).
 * text: "" with page 0 if the field was not found, or the raw text if it did not parse.
 * paper: a position in "papers", from 1. confidence: in percent.
 * check: why the field needs review, or "". A flagged name also has "settled_by_name": true if
 * knowing the name from another source clears the flag, as for a rare character.
 * remarks: annotations on a photocopy, such as 仅用于…, which belong to no field.
 * turn: the clockwise rotation in degrees that made the page upright. Sizes and boxes are in pixels
 * of the upright page (150 dpi for a PDF). */
enum gz_err recognition_extract_file_fields(struct recognition_engine *r, struct bytes file,
                                            enum ocr_document_type kind, json_t **out,
                                            struct buf *why);
/* Returns true if a field read by OCR needs no human review, that is, if its JSON member "check"
 * (the reason for review) is empty. A field has such a reason exactly when its confidence is below
 * RECOGNITION_SURE_PERCENT. In results of older versions the two may disagree; "check" then
 * decides. */
bool        recognition_field_is_confident(const json_t *field);
unsigned    recognition_field_confidence(const json_t *field);
/* Clears a field's review flag once a person or a bank record has confirmed the value. */
void        recognition_field_mark_confirmed(json_t *field);
/* Removes a licence's business scope (经营范围) from a result if it is in doubt. No suit uses that
 * text, so nobody should have to proofread it. */
void        recognition_drop_doubtful_scope(json_t *result);
/* Runs OCR on the file once and extracts two sets of fields: those of the detected document type,
 * and those of a loan contract. The second set also covers the clauses of a guarantee contract. */
enum gz_err extract_fields_by_own_and_contract_rules(struct recognition_engine *r,
                                                     struct bytes file, json_t **as_detected_type,
                                                     json_t **as_contract, struct buf *why);
/* Returns the engine's OCR models, for callers that need a page's text lines instead of extracted
 * fields. */
const struct ocr_models *recognition_get_ocr_models(const struct recognition_engine *r);
/* Renders one page (from 1) as a JPEG. Pass the `rotation` in degrees that OCR reported for the
 * page, so that the OCR result's coordinates match the image. */
enum gz_err recognition_render_page_jpeg(struct bytes file, unsigned page, unsigned rotation,
                                         struct buf *jpeg);
