// Reads the calls to one register as JSON from stdin, and prints whether they are linearizable:
// Ok, Illegal, or Unknown if that takes more than a minute to decide.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/anishathalye/porcupine"
)

type call struct {
	IsWrite    bool
	Value      string
	Begin, End int64
}

// The initial value is unknown, because a restore may have set any. The state is nil until the first call.
var register = porcupine.Model{
	Init: func() any { return nil },
	Step: func(state, input, _ any) (bool, any) {
		made := input.(call)
		return made.IsWrite || state == nil || state == made.Value, made.Value
	},
}

func main() {
	var calls []call
	if err := json.NewDecoder(os.Stdin).Decode(&calls); err != nil {
		log.Fatal(err)
	}
	history := make([]porcupine.Operation, len(calls))
	for at, made := range calls {
		history[at] = porcupine.Operation{Input: made, Call: made.Begin, Return: made.End}
	}
	fmt.Println(porcupine.CheckOperationsTimeout(register, history, time.Minute))
}
