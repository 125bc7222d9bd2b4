/* The types of step that a robot script can contain. The table FLOW_VERBS below is used for
 * parsing, validation and the help text. */
#pragma once
#include "host/yaml.h"

enum flow_argument_type {
    FLOW_NOTHING,
    FLOW_TEXT,   /* The step's argument is a text, or element names separated by |. */
    FLOW_MAP,    /* The step's argument is a map from label to value. */
    FLOW_LIST,   /* The step's argument is a list of field names. */
    FLOW_NUMBER, /* The step's argument is a positive integer. */
    FLOW_VALUE   /* A ${…} variable that holds a list or a map. */
};

/* The longest timeout (in seconds) and the longest postponement (in minutes) that a step of a robot
 * script may specify. */
enum { FLOW_WAIT_S_MAX = 600, FLOW_LATER_MINUTES_MAX = 7 * 24 * 60 };

/* Lists every type of flow step, as X(verb, keyword, argument type, space-separated options, keys
 * of nested step lists, help text). */
#define FLOW_VERBS(X)                                                                              \
    X(VERB_OPEN, "打开", FLOW_TEXT, "", "", "打开网址；首页 为该系统的地址")                       \
    X(VERB_CLICK, "点击", FLOW_TEXT, "在 悬停 最多 可没有 不猜测", "",                             \
      "点击按钮、链接或文字；在 为同一行的文字，悬停 为须先悬停的菜单")                            \
    X(VERB_FILL, "填写", FLOW_MAP, "最多 可没有 不猜测", "", "按标签填写或选择")                   \
    X(VERB_FORM, "填表", FLOW_VALUE, "最多", "", "按页面要求的项目填写")                           \
    X(VERB_TICK, "选中", FLOW_TEXT, "最多 可没有 不猜测", "", "选中含该文字的行")                  \
    X(VERB_AGREE, "读完", FLOW_TEXT, "最多", "", "将须知滚动到底，勾选承诺，再点击按钮")           \
    X(VERB_WAIT, "等待", FLOW_TEXT, "最多 可没有", "", "等待文字出现")                             \
    X(VERB_PAUSE, "停顿", FLOW_NUMBER, "", "", "暂停若干秒")                                       \
    X(VERB_READ, "读取", FLOW_LIST, "存为 必有 可缺 核对 至少 看明文 单位 最多 可没有 标签", "",   \
      "读取标签旁的值；必有 缺失即中止，可缺 缺失不报告，核对 为须相符的值")                       \
    X(VERB_TABLE, "读表", FLOW_LIST,                                                               \
      "存为 必有 可缺 至少 单位 最多 可没有 标签 不查请求 数据随页面", "", "读取表格的全部分页")   \
    X(VERB_DOWNLOAD, "下载", FLOW_TEXT,                                                            \
      "存为 在 列表 只取首行 悬停 最多 可没有 不猜测 不查请求 数据随页面", "",                     \
      "点击并保存文件；列表中每行都有的，逐行下载并自动翻页；列表 为该表的一个栏目")               \
    X(VERB_UPLOAD, "上传", FLOW_VALUE, "最多", "", "按材料名称上传文件")                           \
    X(VERB_NOTE_DRAFT, "记住草稿", FLOW_VALUE, "", "", "记录当前正在填写的草稿")                   \
    X(VERB_FIND_DRAFT, "找草稿", FLOW_TEXT, "存为", "",                                            \
      "在草稿箱中查找上次记录的草稿，点击该按钮，返回第一步")                                      \
    X(VERB_EMPTY, "清空", FLOW_TEXT, "留下 不剩", "",                                              \
      "点击该按钮，删除草稿中已有的各行；留下 为不删除的行，不剩 为删除后不应再出现的文字")        \
    X(VERB_FAULTS, "检查报错", FLOW_TEXT, "", "", "网站提示错误时中止并说明")                      \
    X(VERB_PICTURE, "截图", FLOW_TEXT, "", "", "保存一张已遮盖个人信息的截图")                     \
    X(VERB_BACK, "后退", FLOW_NOTHING, "", "", "回到前一页，同浏览器的后退按钮")                   \
    X(VERB_CLOSE, "关闭窗口", FLOW_NOTHING, "", "", "仅保留第一个窗口")                            \
    X(VERB_ASK, "问人", FLOW_TEXT, "图 存为", "", "请人工应答，如验证码")                          \
    X(VERB_NOTE, "记下", FLOW_MAP, "", "", "给变量赋值")                                           \
    X(VERB_ADD, "记入", FLOW_MAP, "", "", "将值追加到列表末尾")                                    \
    X(VERB_IF, "如果", FLOW_MAP, "", "那么 否则", "按条件执行不同的步骤")                          \
    X(VERB_EACH, "逐个", FLOW_VALUE, "叫", "步骤", "对列表中的每一项执行一遍")                     \
    X(VERB_REPEAT, "重复", FLOW_NUMBER, "直到", "步骤 不成",                                       \
      "最多重复的次数，直到条件成立；不成 为始终不成立时的步骤，未写则中止")                       \
    X(VERB_SAFE, "安全点", FLOW_TEXT, "", "", "出错后从此处重试")                                  \
    X(VERB_ONCE, "只做一次", FLOW_TEXT, "凭", "先查 准备 步骤", "先查询是否已执行，确保不重复")    \
    X(VERB_STOP, "停止", FLOW_TEXT, "", "", "中止，转人工处理")                                    \
    X(VERB_LATER, "稍后", FLOW_TEXT, "过", "", "若干分钟后重试")                                   \
    X(VERB_END, "完成", FLOW_NOTHING, "", "", "结束流程")

enum flow_verb {
#define FLOW_VERB_ENUM(verb, word, argument, options, lists, about) verb,
    FLOW_VERBS(FLOW_VERB_ENUM)
#undef FLOW_VERB_ENUM
        FLOW_VERBS_N
};

struct flow_verb_definition {
    const char             *keyword;
    enum flow_argument_type argument;
    const char             *allowed_options, *nested_list_keys, *help_text;
};
const struct flow_verb_definition *flow_verb_definition(enum flow_verb verb);
/* Reads a step's verb from its first key. Returns false if that is no known verb. */
bool        flow_verb_of_step(const struct yaml_node *step, enum flow_verb *out);
/* Returns the most similar keyword, as a suggestion after a typo. */
const char *flow_closest_step_keyword(struct bytes word);
/* Returns true if `name` is in the space-separated `list`. */
bool        space_separated_list_contains(const char *list, const char *name);
/* Returns true if the verb's argument names elements on a page. */
bool        flow_verb_takes_element_names(enum flow_verb verb);
/* Returns true if the verb ends the run, so that no step may follow it. */
bool        flow_verb_ends_run(enum flow_verb verb);
