#include "app/error_advice_texts.h"

static const struct {
    const char *page, *command;
} advices[ADVICES_N] = {
    [ADVICE_CHECKS_FAILED] = {"有核对项目未通过，不能批准：请点击“退回起草人”",
                              "有核对项目未通过，不能批准：见 guzheng case show"},
    [ADVICE_WARNINGS_UNCONFIRMED] = {"有需要确认的提醒：请在“复核”中打开本案，查看后再批准",
                                     "有需要确认的提醒：见 guzheng case show；查看后加 --confirm"},
    [ADVICE_RIGHT_OVER] = {"仍需起诉的，请经办人在本案页面说明理由并重新起草，再由另一人复核",
                           "仍需起诉的，请用 guzheng case draft --decide 说明理由，再由另一人复核"},
    [ADVICE_FILE_ON_WEBSITE] = {"本案在法院网站上办理：请在“诉讼案件”中展开本案后提交",
                                "本案在法院网站上办理：请用 guzheng case file --site"},
    [ADVICE_CORRECT_FOR_WEBSITE] =
        {"被告在“当事人和担保”中更正，代理人在“设置”中修改，复核后再提交", "请补齐、复核后再提交"},
    [ADVICE_ATTACH_WITHDRAWAL] = {"请选择已签章的撤诉申请书 (PDF)",
                                  "请用 --request 附上签章的撤诉申请书 (PDF)"},
    [ADVICE_WITHDRAW_IN_PERSON] =
        {"在法院网站上立案的案件，请向立案窗口递交撤诉申请书；法院裁定后，"
         "在“诉讼案件”中展开本案，点击“登记撤诉裁定”",
         "在法院网站上立案的案件，请向立案窗口递交撤诉申请书；法院裁定后，"
         "用 guzheng case done --task withdrawn 登记"},
    [ADVICE_DROP_INSTEAD] = {"法院尚未收件：无需撤诉，请打开案件，点击“放弃起诉”",
                             "法院尚未收件：无需撤诉，请用 guzheng case drop 放弃"},
    [ADVICE_ATTACH_AMENDMENT] = {"请选择已签章的变更诉讼请求申请书 (PDF)",
                                 "请用 --request 附上签章的变更诉讼请求申请书 (PDF)"},
    [ADVICE_AMEND_IN_PERSON] = {"在法院网站上立案的案件，请向立案窗口递交申请书；递交后，"
                                "点击“按原内容继续，说明理由”登记",
                                "在法院网站上立案的案件，请向立案窗口递交申请书；递交后，"
                                "用 guzheng case done --task changed --reason 登记"},
    [ADVICE_DRAFT_INSTEAD] = {"法院尚未收件：无需申请变更，请打开案件，点击“提交复核”",
                              "法院尚未收件：无需申请变更，请重新起草"},
    [ADVICE_NO_FOUND_FILING] = {"该待核实申请不存在：可能已由他人办理，请刷新页面",
                                "该待核实申请不存在：见 guzheng case status"},
    [ADVICE_NO_SUIT_SETTINGS] = {"本机无法办理诉讼：请通知运维人员，缺少的内容见日志",
                                 "缺少诉讼设置：请在网页的“设置”中填写，"
                                 "或在银行配置的 suits 一项写明设置文件"},
    [ADVICE_NO_COURT_API] = {"本行未接入法院平台：请运维人员接入；接入前，可打印文书到立案窗口提交",
                             "未设置法院平台：请在银行配置中写明 court_url 等各项"},
    [ADVICE_NO_WEBSITE_SCRIPT] = {"缺少法院网站立案流程：请运维人员安装",
                                  "缺少法院网站立案流程 (flows/court-filing.yaml)"},
    [ADVICE_NO_WEBSITE_PERMISSION] = {"尚未登记法院的书面许可：请运维人员登记",
                                      "尚未登记法院的书面许可：guzheng robot permission --help"},
};

const char *advice_text_for_web(enum error_advice a)
{
    return advices[a].page;
}

enum gz_err advice_reword_for_command_line(struct bytes refusal, struct buf *out)
{
    for (enum error_advice a = 0; a < ADVICES_N; a++) {
        const struct bytes page = bytes_str(advices[a].page);
        const size_t       prefix_length = refusal.n - page.n;
        if (page.n > refusal.n || !bytes_eq(bytes_slice(refusal, prefix_length, refusal.n), page))
            continue;
        TRY(buf_add(out, bytes_slice(refusal, 0, prefix_length)));
        return buf_add_str(out, advices[a].command);
    }
    return buf_add(out, refusal);
}
