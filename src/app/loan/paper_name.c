#include "app/loan/paper_name.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/ascii.h"
#include "base/date.h"
#include "base/text.h"
#include "base/words.h"

#define ZIP_END ".zip/"
enum { ORDER_KEY_SIZE = 1280 };

/* --- the words of a name ---------------------------------------------------------------------- */

/* The first ones are those of enum loan_paper. */
enum word_kind {
    WORD_ANY_CONTRACT = LOAN_PAPERS, /* 合同 alone, which could be a guarantee too */
    WORD_TOPIC, /* beside it, a bare 合同 or number is not the loan's contract */
    WORD_ROLE,
    WORD_ADJUNCT,    /* stands beside a paper's name without changing it */
    WORD_COLLECTION, /* the same, but only in the name of a folder */
    WORD_LETTERS,
    WORD_UNKNOWN,
    WORD_MARK, /* digits, punctuation and page marks; this and the following vary between files */
    WORD_CODE, /* letters with digits, such as a note's number */
    WORD_CONTRACT_NO,
    WORD_PERSON_NO,
    WORD_BORROWER,
    WORD_OTHER_PARTY,
};
#define HAS(kind) (1U << (kind))
#define ANY_PAPER (HAS(LOAN_PAPERS) - 1)
#define ANY_PARTY (HAS(WORD_BORROWER) | HAS(WORD_OTHER_PARTY))

/* The longest word that fits counts. The first word of a role's row is its name. */
static const struct {
    unsigned           kind;
    const char *const *words;
} vocabulary[] = {
    {LOAN_PAPER_CONTRACT,
     WORDS("借款合同", "贷款合同", "授信合同", "借款协议", "贷款协议", "授信协议", "借款额度合同",
           "授信额度合同", "抵押贷款合同", "质押贷款合同", "保证贷款合同", "担保贷款合同")},
    {LOAN_PAPER_NOTE, WORDS("借据", "借款凭证", "贷款凭证", "放款凭证")},
    {LOAN_PAPER_REPAYMENTS, WORDS("还款明细", "还款明细表", "还款流水", "还款记录")},
    {LOAN_PAPER_IDENTITY,
     WORDS("身份证", "身份证件", "身份证正", "身份证反", "身份证正面", "身份证反面", "身份证正反面",
           "营业执照", "执照", "护照", "居住证", "通行证", "证件")},
    {LOAN_PAPER_GUARANTEE, WORDS("保证合同", "保证书", "保证函", "担保合同", "担保书", "担保函")},
    {LOAN_PAPER_SECURITY,
     WORDS("抵押合同", "质押合同", "抵押担保合同", "质押担保合同", "他项权证", "他项权利证",
           "他项权利证书", "他项权利证明", "登记证", "登记证明", "登记证书", "不动产权证",
           "不动产权证书", "房产证", "抵押或质押材料")},
    {WORD_ANY_CONTRACT, WORDS("合同")},
    {WORD_TOPIC, WORDS("保证", "担保", "抵押", "质押", "不动产", "房产", "住房", "购房", "按揭",
                       "消费", "经营")},
    {WORD_ROLE, WORDS(PAPER_OF_BORROWER)},
    {WORD_ROLE, WORDS(PAPER_OF_HEAD, "法人", "法人代表", "经营者")},
    {WORD_ROLE, WORDS("共同借款人", "共借人")},
    {WORD_ROLE, WORDS("保证人", "担保人")},
    {WORD_ROLE, WORDS("抵押人")},
    {WORD_ROLE, WORDS("出质人")},
    {WORD_MARK, WORDS("页", "份", "正面", "反面", "背面", "正反面", "人像面", "国徽面")},
    {WORD_ADJUNCT,
     WORDS("扫描", "扫描件", "复印件", "原件", "正本", "副本", "照片", "电子版", "附件", "封面",
           "首页", "尾页", "签字页", "签章页", "盖章页", "合同编号", "合同号", "编号", "号", "及",
           "和", "的", "年", "月", "日", "借款", "贷款", "抵押贷款", "质押贷款", "保证贷款",
           "担保贷款", "个人", "居民", "自然人", "农户", "企业", "小微", "人民币", "流动资金",
           "固定资产", "经营性", "经营贷款", "消费贷款", "住房贷款", "信用", "综合", "循环", "额度",
           "最高额", "连带责任")},
    {WORD_COLLECTION,
     WORDS("资料", "材料", "档案", "影像", "图片", "文件", "文件夹", "新建", "归档", "压缩",
           "压缩包", "信贷", "不良", "逾期", "诉讼", "起诉", "证据", "客户", "全部", "批", "批次",
           "上传", "补传", "导入", "移交", "更正", "户", "两户", "笔", "两笔")}};

struct word {
    unsigned    kind;
    size_t      n;
    const char *role;
};

static bool is_letter(uint8_t c)
{
    return (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
}

static bool starts_in_any_case(struct bytes text, struct bytes front)
{
    return front.n > 0 && front.n <= text.n &&
           strncasecmp((const char *)text.p, (const char *)front.p, front.n) == 0;
}

/* Returns the bytes of the Chinese number at the front, which is below 1,000. */
static size_t read_chinese_number(struct bytes text, unsigned *out)
{
    static const char *const digits[] = {"零", "一", "二", "三", "四", "五",
                                         "六", "七", "八", "九", "十", "百"};
    enum { TEN = 10, HUNDRED = 11, DIGIT_SIZE = 3 };
    unsigned sum = 0, last = 0;
    size_t   at = 0;
    for (size_t i = 0; i < COUNT_OF(digits);) {
        if (!bytes_starts(bytes_slice(text, at, text.n), bytes_str(digits[i]))) {
            i++;
            continue;
        }
        if (i >= TEN) sum += (last == 0 ? 1 : last) * (i == HUNDRED ? 100 : 10);
        last = i >= TEN ? 0 : (unsigned)i;
        at += DIGIT_SIZE;
        i = 0;
    }
    *out = sum + last;
    return at;
}

static size_t count_digits(struct bytes text, size_t from)
{
    size_t n = 0;
    while (from + n < text.n && ascii_is_digit(text.p[from + n])) n++;
    return n;
}

/* Cameras and scanners write the day into a name, as in 20250315. */
static bool is_day(struct bytes digits)
{
    uint64_t n;
    return digits.n == 8 && text_to_u64(digits, UINT32_MAX, &n) == GZ_OK &&
           date_is_real((struct date){(int)(n / 10000), (int)(n / 100 % 100), (int)(n % 100)});
}

/* Returns the bytes at the front that are `number`, or differ from it only in digits; or 0. */
static size_t read_number_like(struct bytes text, struct bytes number)
{
    const size_t front = count_digits(text, 0);
    if (count_digits(number, 0) == number.n) {
        const struct bytes digits = bytes_slice(text, 0, front);
        return front == number.n && (bytes_eq(digits, number) || !is_day(digits)) ? front : 0;
    }
    size_t at = 0;
    for (size_t i = 0; i < number.n;) {
        const size_t wanted = count_digits(number, i), found = count_digits(text, at);
        const bool   is_alike = wanted > 0 ? found > 0
                                           : starts_in_any_case(bytes_slice(text, at, text.n),
                                                                bytes_slice(number, i, i + 1));
        if (!is_alike) return 0;
        at += wanted > 0 ? found : 1;
        i += wanted > 0 ? wanted : 1;
    }
    return at;
}

static struct word read_latin_word(struct bytes text)
{
    size_t letters = 0;
    while (letters < text.n && is_letter(text.p[letters])) letters++;
    size_t     n = letters + (letters + 1 < text.n && text.p[letters] == '-');
    const bool has_digit = n < text.n && ascii_is_digit(text.p[n]);
    while (n < text.n && (is_letter(text.p[n]) || ascii_is_digit(text.p[n]))) n++;
    const struct bytes front = bytes_slice(text, 0, letters);
    for (const char *const *w = WORDS("p", "page", "img", "dsc", "scan"); *w != NULL; w++)
        if (front.n == strlen(*w) && starts_in_any_case(front, bytes_str(*w)))
            return (struct word){**w == 'p' ? WORD_MARK : WORD_ADJUNCT, letters, NULL};
    return has_digit ? (struct word){WORD_CODE, n, NULL}
                     : (struct word){WORD_LETTERS, letters, NULL};
}

static bool is_mark(uint32_t rune)
{
    const bool is_full_width = rune >= 0xff01 && rune <= 0xff20;
    return rune <= 0xbf || (rune >= 0x2000 && rune <= 0x206f) ||
           (rune >= 0x3000 && rune <= 0x301f) || is_full_width || rune == 0xff3f;
}

/* Chinese digits count only where a number must stand, because names have them too. */
static struct word read_other_word(struct bytes text)
{
    size_t   n = 0;
    unsigned number;
    if (is_letter(text.p[0])) return read_latin_word(text);
    if (ascii_is_digit(text.p[0])) return (struct word){WORD_MARK, count_digits(text, 0), NULL};
    const uint32_t rune = text_next_rune(text, &n);
    if (rune == U'第' || rune == U'共' || rune == U'（' || rune == '(')
        return (struct word){WORD_MARK,
                             n + read_chinese_number(bytes_slice(text, n, text.n), &number), NULL};
    return (struct word){is_mark(rune) ? WORD_MARK : WORD_UNKNOWN, n, NULL};
}

/* Returns the word at the front of a text that is not empty. A number like the contract's is that
 * of another loan, such as the one that this loan has renewed. */
static struct word read_word(const struct paper_path *path, struct bytes text)
{
    struct word found = {0};
    if (starts_in_any_case(text, path->person))
        return (struct word){WORD_PERSON_NO, path->person.n, NULL};
    const size_t number_n = read_number_like(text, path->contract_no);
    const bool   is_own =
        number_n == path->contract_no.n && starts_in_any_case(text, path->contract_no);
    if (number_n > 0)
        return (struct word){is_own ? WORD_CONTRACT_NO : WORD_UNKNOWN, number_n, NULL};
    for (const struct bytes *name = path->parties; name < path->parties + path->parties_n; name++)
        if (name->n > found.n && bytes_starts(text, *name))
            found = (struct word){
                bytes_eq(*name, path->borrower) ? WORD_BORROWER : WORD_OTHER_PARTY, name->n, NULL};
    for (size_t i = 0; text.p[0] >= 0x80 && i < COUNT_OF(vocabulary); i++)
        for (const char *const *word = vocabulary[i].words; *word != NULL; word++)
            if (strlen(*word) > found.n && bytes_starts(text, bytes_str(*word)))
                found = (struct word){vocabulary[i].kind, strlen(*word), vocabulary[i].words[0]};
    return found.n > 0 ? found : read_other_word(text);
}

/* --- the parts of a path ---------------------------------------------------------------------- */

/* A file's or a folder's name, without an extension. */
struct part {
    struct bytes text;
    bool         is_zip;
    unsigned     words; /* HAS of each kind in it */
    const char  *role;
};

struct bytes paper_name_without_folders(struct bytes path)
{
    size_t from = path.n;
    while (from > 0 && path.p[from - 1] != '/') from--;
    return bytes_slice(path, from, path.n);
}

struct bytes paper_name_without_zip(struct bytes path)
{
    const size_t end = bytes_find(path, '/') + 1, n = strlen(ZIP_END);
    const bool   has_zip = end <= path.n && end >= n &&
                           starts_in_any_case(bytes_slice(path, end - n, end), BYTES_LIT(ZIP_END));
    return has_zip ? bytes_slice(path, end, path.n) : path;
}

/* Returns the bytes at the front that end a name, such as the 支行 of 青棠支行 or 等三; or 0. */
static size_t read_end_of_name(struct bytes text)
{
    unsigned number;
    for (const char *const *end = WORDS("支行", "分行", "银行", "经理", "等"); *end != NULL; end++)
        if (bytes_starts(text, bytes_str(*end)))
            return strlen(*end) +
                   read_chinese_number(bytes_slice(text, strlen(*end), text.n), &number);
    return 0;
}

/* Whether its unknown words only say whose files these are, as in 王经理 or 张三等两户. */
static bool names_only_owners(const struct paper_path *path, struct bytes text)
{
    bool is_in_name = false;
    for (size_t n = 0; text.n > 0; text = bytes_slice(text, n, text.n)) {
        n = read_end_of_name(text);
        is_in_name &= n == 0;
        if (n > 0) continue;
        const struct word word = read_word(path, text);
        const bool        is_one_character = word.kind < WORD_MARK && word.n == strlen("和");
        if (is_in_name && word.kind != WORD_UNKNOWN && !is_one_character) return false;
        is_in_name |= word.kind == WORD_UNKNOWN;
        n = word.n;
    }
    return !is_in_name;
}

static struct bytes without_extension(struct bytes path)
{
    size_t at = path.n;
    while (at > 0 && is_letter(path.p[at - 1])) at--;
    return at > 0 && at < path.n && path.p[at - 1] == '.' ? bytes_slice(path, 0, at - 1) : path;
}

/* Reads the part that ends at *end, and moves *end to the end of its folder, or to 0. */
static struct part take_part(const struct paper_path *path, size_t *end)
{
    const bool  is_file = *end == path->text.n;
    struct part part = {.text = paper_name_without_folders(bytes_slice(path->text, 0, *end))};
    part.is_zip = *end + 1 + paper_name_without_zip(path->text).n == path->text.n;
    *end -= part.text.n + (part.text.n < *end);
    if (is_file || part.is_zip) part.text = without_extension(part.text);
    for (struct bytes rest = part.text; rest.n > 0;) {
        const struct word word = read_word(path, rest);
        part.words |= HAS(word.kind);
        if (word.kind == WORD_ROLE) part.role = word.role;
        rest = bytes_slice(rest, word.n, rest.n);
    }
    if (is_file && (part.words & (HAS(WORD_COLLECTION) | HAS(WORD_LETTERS))) != 0)
        part.words |= HAS(WORD_UNKNOWN);
    if (is_file) return part;
    const bool is_branch =
        bytes_ends(part.text, BYTES_LIT("支行")) || bytes_ends(part.text, BYTES_LIT("分行"));
    if (is_branch && names_only_owners(path, part.text)) part.words = 0;
    part.words &= ~(HAS(WORD_ADJUNCT) | HAS(WORD_COLLECTION) | HAS(WORD_LETTERS) | HAS(WORD_CODE));
    return part;
}

static bool names_several_papers(unsigned words)
{
    unsigned papers = words & ANY_PAPER;
    if ((words & HAS(WORD_ANY_CONTRACT)) != 0) papers |= HAS(LOAN_PAPER_CONTRACT);
    return (papers & (papers - 1)) != 0;
}

/* --- what a path says ------------------------------------------------------------------------- */

/* `inner` are the words of the file and the folders below the one that names the paper. They must
 * not point to another paper, as an identity number does in the folder of the contract. */
static bool fits_named_paper(enum loan_paper paper, unsigned inner)
{
    const bool is_contract = paper == LOAN_PAPER_CONTRACT || paper > LOAN_PAPER_IDENTITY;
    if ((inner & HAS(WORD_TOPIC)) != 0) return false;
    if ((inner & HAS(WORD_ANY_CONTRACT)) != 0 && !is_contract) return false;
    if ((inner & HAS(WORD_PERSON_NO)) != 0 && paper != LOAN_PAPER_IDENTITY) return false;
    return paper >= LOAN_PAPER_IDENTITY || (inner & (HAS(WORD_OTHER_PARTY) | HAS(WORD_ROLE))) == 0;
}

/* For a path that names no paper: a bare 合同 or contract number is the loan's contract, and a
 * person's number is his identity document. */
static enum loan_paper find_implied_paper(unsigned file, unsigned all)
{
    const unsigned of_others = HAS(WORD_TOPIC) | HAS(WORD_ROLE) | HAS(WORD_OTHER_PARTY);
    file &= ~HAS(WORD_MARK);
    if ((file & ~(ANY_PARTY | HAS(WORD_ROLE))) == HAS(WORD_PERSON_NO))
        return (all & (HAS(WORD_ANY_CONTRACT) | HAS(WORD_TOPIC))) == 0 ? LOAN_PAPER_IDENTITY
                                                                       : LOAN_PAPERS;
    if ((all & of_others) != 0 || (file & HAS(WORD_PERSON_NO)) != 0) return LOAN_PAPERS;
    const bool is_contract = file == HAS(WORD_CONTRACT_NO) || (all & HAS(WORD_ANY_CONTRACT)) != 0;
    return is_contract ? LOAN_PAPER_CONTRACT : LOAN_PAPERS;
}

/* Whether the `inner` words tell the loan and the paper without their folder. A bare 合同 does not,
 * in a folder that speaks of some paper. */
static bool is_clear_without(const struct part *folder, unsigned inner)
{
    const bool folder_names_paper = (folder->words & (ANY_PAPER | HAS(WORD_TOPIC))) != 0;
    if ((inner & (HAS(WORD_CONTRACT_NO) | HAS(WORD_PERSON_NO))) == 0) return false;
    if ((inner & ANY_PAPER) != 0) return true;
    return (inner & HAS(WORD_ANY_CONTRACT)) != 0 && !folder_names_paper;
}

/* A ZIP, or a folder above the loan's own, may be named after anybody if it only carries the files:
 * it holds all of this loan's. */
static bool is_mere_carrier(const struct paper_path *path, const struct part *part,
                            bool is_above_loan)
{
    const bool holds_all = (size_t)(part->text.p - path->text.p) + path->own_n < path->text.n;
    return (part->is_zip || is_above_loan) && holds_all && names_only_owners(path, part->text);
}

/* What a path has said so far, from its file outwards. */
struct path_reading {
    struct paper_name name;
    unsigned          file, all; /* HAS of each kind of word */
    bool              is_above_loan;
};

/* Returns false if the part contradicts what lies in it. */
static bool add_known_part(struct path_reading *r, struct part part, bool is_file)
{
    if (names_several_papers(part.words) && is_file) return false;
    if (names_several_papers(part.words)) part.words &= ~(ANY_PAPER | HAS(WORD_ANY_CONTRACT));
    if (r->name.paper == LOAN_PAPERS && (part.words & ANY_PAPER) != 0) {
        r->name.paper = (enum loan_paper)__builtin_ctz(part.words);
        if (!fits_named_paper(r->name.paper, r->all)) return false;
    }
    if (r->name.role[0] == 0 && part.role != NULL) r->name.role = part.role;
    if (is_file) r->file = part.words;
    else r->is_above_loan |= (part.words & (HAS(WORD_CONTRACT_NO) | HAS(WORD_PERSON_NO))) != 0;
    r->all |= part.words;
    return true;
}

struct paper_name paper_name_read(const struct paper_path *path)
{
    const struct paper_name unknown = {LOAN_PAPERS, "", .paper_in_folder = LOAN_PAPERS};
    struct path_reading     r = {.name = unknown};
    for (size_t end = path->text.n; end > 0;) {
        const size_t      part_end = end;
        const struct part part = take_part(path, &end);
        if ((part.words & HAS(WORD_UNKNOWN)) == 0) {
            if (!add_known_part(&r, part, part_end == path->text.n)) return unknown;
            continue;
        }
        if (!is_clear_without(&part, r.all)) return unknown;
        if (r.name.folder.n == 0 && !is_mere_carrier(path, &part, r.is_above_loan))
            r.name.folder = bytes_slice(path->text, 0, part_end + 1);
    }
    if (r.name.paper == LOAN_PAPERS) r.name.paper = find_implied_paper(r.file, r.all);
    if (r.name.folder.n == 0) return r.name;
    if (r.name.paper == LOAN_PAPERS) return unknown;
    return (struct paper_name){LOAN_PAPERS, r.name.role, r.name.folder, r.name.paper};
}

/* Removes the loan's number and what joins it, and the page or count at the end. */
static struct bytes trim_title(const struct paper_path *path, struct bytes text)
{
    size_t from = 0, to = 0;
    for (size_t at = 0; at < text.n;) {
        const struct bytes rest = bytes_slice(text, at, text.n);
        const struct word  word = read_word(path, rest);
        const bool         is_number = word.kind == WORD_CONTRACT_NO || word.kind == WORD_PERSON_NO;
        const bool         is_joint = strchr(" _-+.", rest.p[0]) != NULL;
        const bool is_closing = at == to && to > 0 &&
                                words_any_in(bytes_slice(rest, 0, word.n), WORDS("）", ")", "》"));
        if (at == from && (is_number || is_joint)) from += word.n;
        at += word.n;
        if (is_closing || (word.kind != WORD_MARK && !is_number)) to = at;
    }
    return bytes_slice(text, from, to);
}

/* A folder above the loan's own says whose files these are, and is none of the court's business. */
struct bytes paper_name_title(const struct paper_path *path)
{
    const unsigned telling =
        ANY_PAPER | HAS(WORD_ANY_CONTRACT) | HAS(WORD_TOPIC) | HAS(WORD_UNKNOWN);
    struct bytes title = {0};
    for (size_t end = path->text.n; end > 0;) {
        const bool        is_file = end == path->text.n;
        const struct part part = take_part(path, &end);
        if (title.n == 0 && (part.words & telling) != 0) title = trim_title(path, part.text);
        if ((is_file && title.n > 0) || (part.words & HAS(WORD_CONTRACT_NO)) != 0) return title;
    }
    return (struct bytes){0};
}

static enum gz_err add_common_parts(const struct paper_path *path, size_t end, struct buf *out)
{
    const struct part part = take_part(path, &end);
    if (end > 0) TRY(add_common_parts(path, end, out));
    if ((part.words & (HAS(WORD_MARK) - 1)) == 0) return GZ_OK;
    TRY(buf_add_str(out, out->n > 0 ? "/" : ""));
    for (struct bytes rest = part.text; rest.n > 0;) {
        const struct word word = read_word(path, rest);
        if (word.kind < WORD_MARK) TRY(buf_add(out, bytes_slice(rest, 0, word.n)));
        rest = bytes_slice(rest, word.n, rest.n);
    }
    return GZ_OK;
}

enum gz_err paper_name_add_common(const struct paper_path *path, struct buf *out)
{
    if (path->text.n > 0) TRY(add_common_parts(path, path->text.n, out));
    return out->n > 0 ? GZ_OK : buf_add_str(out, "（只有编号或姓名）");
}

enum gz_err paper_name_add_stored(const struct paper_path *path, struct buf *out)
{
    const struct bytes inside = paper_name_without_zip(path->text);
    if (inside.n > 0 && inside.n < path->text.n) {
        size_t            end = path->text.n - inside.n - 1;
        const struct part zip = take_part(path, &end);
        const bool        says_something = (zip.words & ~(HAS(WORD_MARK) | HAS(WORD_UNKNOWN))) != 0;
        if (says_something) TRY(buf_addf(out, "%.*s/", (int)zip.text.n, (const char *)zip.text.p));
    }
    return buf_add(out, inside);
}

/* --- two files -------------------------------------------------------------------------------- */

static size_t count_parts(struct bytes path)
{
    size_t n = 1;
    for (size_t i = 0; i < path.n; i++) n += path.p[i] == '/';
    return n;
}

static struct bytes cut_to_depth_of(struct bytes path, struct bytes other)
{
    for (size_t n = count_parts(path); n > count_parts(other); n--)
        path = bytes_slice(path, bytes_find(path, '/') + 1, path.n);
    return path;
}

bool paper_name_ends_alike(struct bytes a, struct bytes b)
{
    return bytes_eq(without_extension(cut_to_depth_of(a, b)),
                    without_extension(cut_to_depth_of(b, a)));
}

bool paper_name_differs_in_extension(struct bytes a, struct bytes b)
{
    return paper_name_ends_alike(a, b) &&
           !bytes_eq(paper_name_without_folders(a), paper_name_without_folders(b));
}

/* Returns the bytes of the number at the front, in Chinese or in digits of either width. */
static size_t read_page_number(struct bytes text, unsigned long long *out)
{
    unsigned chinese;
    size_t   taken = read_chinese_number(text, &chinese);
    *out = chinese;
    if (taken > 0) return taken;
    for (size_t at = 0; at < text.n; taken = at) {
        const uint32_t rune = text_next_rune(text, &at);
        const uint32_t digit = rune - (rune >= U'０' ? U'０' : '0');
        if (digit > 9 || *out >= UINT64_MAX / 100) break;
        *out = *out * 10 + digit;
    }
    return taken;
}

/* Only words and numbers count, so that 合同（第3页） stands between 合同2 and 合同-4. A contract
 * of security comes before the proof of its registration. A folder's end ranks lowest, so that
 * the pages of 合同/ stay together, before those of 合同(2)/. */
static void write_order_key(struct bytes name, char out[ORDER_KEY_SIZE])
{
    static const char *const ranks[][2] = {
        {"正", "1"},      {"人像", "1"},      {"反", "2"},        {"背", "2"},
        {"国徽", "2"},    {"抵押合同", "!"},  {"质押合同", "!!"}, {"封面", "#"},
        {"首页", "$"},    {"签字页", "\xfe"}, {"签章页", "\xfe"}, {"盖章页", "\xfe"},
        {"尾页", "\xff"}, {"第", ""},         {"页", ""},         {"/", "\x01"}};
    size_t n = 0;
    for (name = without_extension(name); name.n > 0 && n + TEXT_U64_SIZE < ORDER_KEY_SIZE;) {
        unsigned long long number;
        size_t             taken = read_page_number(name, &number);
        if (taken > 0) n += (size_t)snprintf(out + n, TEXT_U64_SIZE, "%llu.", number);
        for (size_t i = 0; taken == 0 && i < COUNT_OF(ranks); i++) {
            if (!bytes_starts(name, bytes_str(ranks[i][0]))) continue;
            taken = strlen(ranks[i][0]);
            n += (size_t)snprintf(out + n, TEXT_U64_SIZE, "%s", ranks[i][1]);
        }
        if (taken == 0 && (!is_mark(text_next_rune(name, &taken)) || is_letter(name.p[0]))) {
            memcpy(out + n, name.p, taken);
            n += taken;
        }
        name = bytes_slice(name, taken, name.n);
    }
    out[n] = 0;
}

int paper_name_compare(struct bytes a, struct bytes b)
{
    char x[ORDER_KEY_SIZE], y[ORDER_KEY_SIZE];
    write_order_key(cut_to_depth_of(a, b), x);
    write_order_key(cut_to_depth_of(b, a), y);
    return strverscmp(x, y);
}
