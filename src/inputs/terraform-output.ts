/** Recognizes what `terraform output` prints for anything but a flat list, so that it gives one error. */
import type { ParseError } from './table.js'

const FORMS: readonly (readonly [RegExp, string])[] = [
  [
    /^\[command\][^\s#;]|^::debug::/m,
    "contains log lines of Terraform's wrapper; set terraform_wrapper: false for hashicorp/setup-terraform",
  ],
  [
    /^[^#;\r\n]{0,60}No outputs found/m,
    "is Terraform's warning that it found no outputs; run terraform apply first, and check the directory and workspace",
  ],
  [
    /^\s*(?:<sensitive>|[\w-]+ = (?:["[{<]|to(?:list|set|map)\())/,
    "is Terraform's overview of outputs; print the list itself with terraform output -json NAME",
  ],
  [/^\s*(?:tomap\()?\{\s*"?[\w.-]+"? = /, 'is a Terraform map, not a list; wrap the output in values(...)'],
  [
    /^\s*(?:to(?:list|set)\()?\[\s*\{\s*"?[\w.-]+"? = /,
    'is a Terraform list of objects; select one attribute in the output, as in aws_instance.etcd[*].private_ip',
  ],
  [
    /^\s*(?:to(?:list|set)\()?\[\s*(?:to(?:list|set)\()?\[\s*"/,
    'is a list of lists; in Terraform, wrap the output in flatten(...)',
  ],
]

/** The value is not quoted, because other outputs may be secret. */
export const findTerraformMistake = (text: string): ParseError | undefined => {
  const [, rule] = FORMS.find(([form]) => form.test(text)) ?? []
  return rule === undefined ? undefined : { value: '', rule, example: '' }
}
